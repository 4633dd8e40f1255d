/** Selects the runs of the gallery that the course's page shows for a lab. */
import { figureReferences, type RecordedRuns } from '../../course/browser/write/recorded-figures.ts';
import { namedSections, questionsOf } from '../../course/predict/find.ts';
import { readText } from '../../io/user-file.ts';
import { readLabRun, withSections } from '../lab/gallery.ts';

export async function recordedRuns(lab: string): Promise<RecordedRuns> {
  const questions = await questionsOf(lab);
  const references = figureReferences(readText(questions.handout));
  const shown = references.flatMap(({ section, isSimulated }) => (isSimulated ? [] : (section ?? [])));
  const real = await withSections(await readLabRun(lab, 'real'), [...namedSections(questions), ...shown]);
  const needsSimulation = references.some(({ isSimulated }) => isSimulated);
  return { real, simulated: needsSimulation ? await readLabRun(lab, 'simulated') : null };
}
