/** A lab's handout. After each round of predictions, it shows what a recorded run has found. */
import { element } from '../../../check/play/page/element.ts';
import { showCharts } from '../../../report/page/live-charts.ts';
import { type HandoutQuestion, labExplanation, labPrediction } from '../../written-answers.ts';
import type { PageDiscussion, PageFigures, PageLab, PageQuestion, PageRound } from '../data.ts';
import { button, type View, withMarkup } from './markup.ts';
import { store } from './store.ts';
import { addEarlierAnswers, answerField, siblingsInSection } from './written-fields.ts';

export function labView(lab: PageLab): View {
  const root = withMarkup('prose document', lab.html);
  const note = `A lab measures real threads, so it cannot run in a browser. Write down your predictions, and this page shows the result of a run that was recorded on ${lab.origin}. The commands measure your own machine, and need Node.js.`;
  root.querySelector('h1')?.after(element('p', { class: 'controls' }, note));
  for (const [at, place] of root.querySelectorAll('.round').entries()) addRound(lab, lab.rounds[at], place);
  for (const [at, place] of root.querySelectorAll('.discussion').entries()) addDiscussion(lab.discussions[at], place);
  const questions = lab.rounds.flatMap((round) => [
    ...round.questions.map(({ text, part }) => labPrediction(lab.route, text, part)),
    explanationQuestion(lab, round),
  ]);
  addEarlierAnswers(root, lab.route, [...questions, ...lab.discussions.flatMap(({ questions }) => questions)]);
  return { title: lab.title, root, attached: () => drawRevealed(lab), remove: () => showCharts({}) };
}

/** The figures and model answers of a discussion would give away the predictions above it, so it waits for those. */
function drawRevealed(lab: PageLab): void {
  const shown: PageFigures[] = lab.rounds.filter((round) => isRevealed(lab, round));
  for (const [at, place] of document.querySelectorAll('.discussion').entries()) {
    const discussion = lab.discussions[at];
    const hasPredicted = lab.rounds.slice(0, discussion.roundsAbove).every((round) => isRevealed(lab, round));
    const [note, figures] = place.children;
    const answers = siblingsInSection(place, 'nextElementSibling').filter(({ tagName }) => tagName === 'DETAILS');
    note.toggleAttribute('hidden', hasPredicted);
    for (const part of [figures, ...answers]) part.toggleAttribute('hidden', !hasPredicted);
    if (hasPredicted) shown.push(discussion);
  }
  showCharts(Object.assign({}, ...shown.map(({ charts }) => charts)));
}

/** @param place - the element before the list of questions. */
function addDiscussion({ questions, html }: PageDiscussion, place: Element): void {
  const note = element('p', { class: 'controls' }, 'The recorded results appear here after your predictions above.');
  place.append(note, withMarkup('', html));
  for (const [at, item] of [...(place.nextElementSibling?.children ?? [])].entries())
    item.append(answerField(questions[at], 'Your explanation'));
}

export function labStatus(lab: PageLab): string {
  const count = lab.rounds.filter((round) => isRevealed(lab, round)).length;
  if (count === 0) return '';
  return count === lab.rounds.length ? 'predicted' : 'started';
}

/** A question with another text is another question. */
function keyOf(kind: 'prediction' | 'revealed', { route }: PageLab, { text, part }: PageQuestion): string {
  return `${kind}/${route}/${text}/${part}`;
}

function isRevealed(lab: PageLab, { questions }: PageRound): boolean {
  return questions.every((question) => store.get(keyOf('revealed', lab, question)) !== null);
}

function addRound(lab: PageLab, round: PageRound, place: Element): void {
  const items = siblingsInSection(place, 'previousElementSibling').flatMap((list) =>
    list instanceof HTMLOListElement ? [...list.children].map((item, at) => ({ item, number: list.start + at })) : [],
  );
  const fields = round.questions.map((question) => {
    const key = keyOf('prediction', lab, question);
    const label = `Your prediction for question ${question.number}${question.part && `, ${question.part}`}`;
    // After a download was loaded, it may hold two texts.
    const input: HTMLTextAreaElement = element('textarea', {
      class: 'prediction',
      rows: 1,
      'data-key': key,
      input: () => store.set(key, input.value),
    });
    const recorded = element(
      'p',
      { class: 'recorded', hidden: true },
      element('strong', {}, 'Recorded: '),
      question.recorded,
    );
    const parent = items.find(({ number }) => number === question.number)?.item ?? place;
    parent.append(element('label', {}, label, input), recorded);
    return { input, recorded };
  });

  const origin = element(
    'p',
    { class: 'controls' },
    `Recorded on ${lab.origin}. Ranges are confidence intervals. Another machine, or another run, gives other values.`,
  );
  const [look, ...explanation] = siblingsInSection(place, 'nextElementSibling');
  const result = element(
    'div',
    { hidden: true, tabindex: -1 },
    origin,
    look,
    withMarkup('', round.html),
    explanationField(lab, round),
    explanation,
  );
  const complaint = element('span', { class: 'note', role: 'status' });
  const reveal = (): void => {
    for (const { input, recorded } of fields) [input.readOnly, recorded.hidden] = [true, false];
    result.hidden = false;
    request.remove();
  };
  const submit = (): void => {
    const empty = fields.find(({ input }) => input.value.trim() === '');
    if (empty) {
      complaint.textContent = ' Predict each answer first. A guess will do.';
      empty.input.focus();
      return;
    }
    for (const question of round.questions) store.set(keyOf('revealed', lab, question), 'yes');
    reveal();
    drawRevealed(lab);
    result.focus({ preventScroll: true });
  };
  const request = element('p', {}, button('Show the recorded result', submit, { class: 'primary' }), complaint);
  place.append(request, result);
  if (isRevealed(lab, round)) reveal();
}

function explanationQuestion({ route }: PageLab, { questions }: PageRound): HandoutQuestion {
  return labExplanation(
    route,
    questions.map(({ number }) => number),
  );
}

function explanationField(lab: PageLab, round: PageRound): HTMLElement {
  const asked = explanationQuestion(lab, round);
  return answerField(asked, `Your explanation: ${asked.question.toLowerCase()}`);
}
