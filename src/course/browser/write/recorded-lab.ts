/** A lab's handout with what a recorded run has found, which the page shows after the learner's predictions. */
import { globSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { day } from '../../../io/moment.ts';
import { readText } from '../../../io/user-file.ts';
import type { Findings } from '../../../lab/conclude/findings.ts';
import type { LabResult } from '../../../results/format/schema.ts';
import { cpuCountText } from '../../../results/text/cpu-count.ts';
import { DISCUSSION, discussionsIn } from '../../grade/handout-questions.ts';
import type { Asked, LabQuestions } from '../../predict/find.ts';
import { formOf } from '../../predict/form.ts';
import { earlierWordings } from '../../predict/reworded.ts';
import type { PageFigures, PageLab, PageQuestion } from '../data.ts';
import type { Handouts } from './handouts.ts';
import { figureReferences, findingsIn, type RecordedRuns, recordedFigures } from './recorded-figures.ts';

/** The start of the paragraph that ends a round of questions. */
const LOOK = /^(?=\*\*Look\*\*)/m;

/** @throws ContractError if the handout refers to a figure that the runs lack. */
export async function recordedLab(
  { lab, handout, rounds, retired }: LabQuestions,
  runs: RecordedRuns,
  handouts: Handouts,
  hasSolutions: boolean,
): Promise<PageLab> {
  const findings = await findingsIn(runs.real);
  const simulated = runs.simulated && (await findingsIn(runs.simulated));
  const markdown = readText(handout).replaceAll('\r\n', '\n');
  const sections = markdown.split(/^(?=## )/m);
  const figuresOfSectionsWith = (pattern: RegExp, name: string): Promise<PageFigures[]> => {
    const matching = sections.filter((section) => pattern.test(section));
    return Promise.all(matching.map((section, at) => recordedFigures(section, runs, `${name}-${at}`)));
  };
  const ofRounds = await figuresOfSectionsWith(LOOK, 'round');
  const ofDiscussions = await figuresOfSectionsWith(DISCUSSION, 'discussion');
  const marked = sections.map((section) =>
    section.replace(LOOK, '<div class="round"></div>\n\n').replace(DISCUSSION, '<div class="discussion"></div>\n\n'),
  );
  const showsSimulation = sections
    .filter((section) => LOOK.test(section))
    .map((section) => figureReferences(section).some(({ isSimulated }) => isSimulated));
  const roundsAbove = sections.flatMap((section, at) =>
    DISCUSSION.test(section) ? sections.slice(0, at + 1).filter((above) => LOOK.test(above)).length : [],
  );
  // A lab has no list of files, so it hands out only its code.
  const files = globSync('*.{js,mjs,ts}', { cwd: dirname(handout) }).map((name) => join(dirname(handout), name));
  return {
    ...handouts.handout(handout, marked.join(''), { hasSolutions, linksSources: 'all', files }),
    origin: originOf(runs.real),
    hasSolutions,
    rounds: rounds.map(({ asked }, at) => ({
      questions: asked.map((one) => answered(one, findings, showsSimulation[at] ? simulated : null)),
      retired: retired
        .filter((old) => asked.some(({ question }) => question.number === old.question.number))
        .map(({ question: { text }, prediction: { part = '' } }) => ({ text, part })),
      ...ofRounds[at],
    })),
    discussions: discussionsIn(markdown, `lab/${lab}`).map(({ questions }, at) => ({
      questions,
      roundsAbove: roundsAbove[at],
      ...ofDiscussions[at],
    })),
  };
}

function originOf({ machine, startedAt }: LabResult): string {
  const virtual = machine.os.virt === null ? '' : ` (virtual, ${machine.os.virt})`;
  const hardware = `${machine.cpu.model ?? 'an unknown CPU'}, ${cpuCountText(machine)}${virtual}`;
  return `${hardware}, Node.js ${machine.runtime.node}, on ${day(startedAt)}`;
}

/**
 * A mark has the measured value, whichever answer it is for.
 *
 * @param simulated - answers what the real machine could not measure.
 */
function answered({ question, prediction }: Asked, findings: Findings, simulated: Findings | null): PageQuestion {
  const { read, example } = formOf(prediction);
  const mark = read(example)?.(findings);
  const ofSimulation = simulated && read(example)?.(simulated).measured;
  const measured = mark?.measured || (ofSimulation && `${ofSimulation}, on the simulated machine`);
  const missing = mark?.needs
    ? `Not measured: it needs ${mark.needs}.`
    : 'No single value answers this. Compare it with the results below.';
  return {
    ...question,
    earlierTexts: earlierWordings(question.text),
    part: prediction.part ?? '',
    recorded: measured || missing,
  };
}
