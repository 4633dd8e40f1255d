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
  if (!lab.hasSolutions) wrapExplanations(root);
  const note = `A lab measures real threads, so it cannot run in a browser. Write down your predictions, and this page shows the result of a run that was recorded on ${lab.origin}. The commands measure your own machine, and need Node.js.`;
  root.querySelector('h1')?.after(element('p', { class: 'controls' }, note));
  for (const [at, place] of root.querySelectorAll('.round').entries()) addRound(lab, lab.rounds[at], place);
  for (const [at, place] of root.querySelectorAll('.discussion').entries()) addDiscussion(lab.discussions[at], place);
  const questions = lab.rounds.flatMap((round) => [
    ...round.questions.map((question) => labPrediction(lab.route, storedText(lab, question), question.part)),
    explanationQuestion(lab, round),
  ]);
  addEarlierAnswers(root, lab.route, [...questions, ...lab.discussions.flatMap(({ questions }) => questions)]);
  return { title: lab.title, root, attached: () => drawRevealed(lab), remove: () => showCharts({}) };
}

/** Wraps each run of sections that follows a round of predictions and has none of its own, so that it can be hidden. */
function wrapExplanations(root: HTMLElement): void {
  let roundsAbove = 0;
  let sections: HTMLElement | null = null;
  for (const heading of root.querySelectorAll(':scope > h2')) {
    const blocks = siblingsInSection(heading, 'nextElementSibling');
    if (blocks.some((block) => block.matches('.round'))) {
      roundsAbove++;
      sections = null;
    } else if (roundsAbove > 0) {
      if (sections === null) {
        sections = element('div');
        const note = element('p', { class: 'controls' }, 'Further sections appear here after your predictions above.');
        heading.before(element('div', { class: 'explanations', 'data-rounds-above': roundsAbove }, note, sections));
      }
      sections.append(heading, ...blocks);
    }
  }
}

/** An answer to a retired question counts, so that an update of the page hides nothing that a learner has seen. */
function hasPredicted(lab: PageLab, roundCount: number): boolean {
  const isAnswered = (round: PageRound): boolean =>
    isRevealed(lab, round) ||
    round.retired.some(({ text, part }) => store.get(storeKey('revealed', lab, text, part)) !== null);
  return lab.rounds.slice(0, roundCount).every(isAnswered);
}

/** The figures and model answers of a discussion would give away the predictions above it, so it waits for those. */
function drawRevealed(lab: PageLab): void {
  for (const wrapper of document.querySelectorAll<HTMLElement>('.explanations')) {
    const isShown = hasPredicted(lab, Number(wrapper.dataset.roundsAbove));
    const [note, sections] = wrapper.children;
    note.toggleAttribute('hidden', isShown);
    sections.toggleAttribute('hidden', !isShown);
  }
  const shown: PageFigures[] = lab.rounds.filter((round) => isRevealed(lab, round));
  for (const [at, place] of document.querySelectorAll('.discussion').entries()) {
    const discussion = lab.discussions[at];
    const isShown = hasPredicted(lab, discussion.roundsAbove);
    const [note, figures] = place.children;
    const answers = siblingsInSection(place, 'nextElementSibling').filter(({ tagName }) => tagName === 'DETAILS');
    note.toggleAttribute('hidden', isShown);
    for (const part of [figures, ...answers]) part.toggleAttribute('hidden', !isShown);
    if (isShown) shown.push(discussion);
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

type KeyKind = 'prediction' | 'revealed';

/** A question with another text is another question. */
function storeKey(kind: KeyKind, { route }: PageLab, text: string, part: string): string {
  return `${kind}/${route}/${text}/${part}`;
}

/** The answer to a reworded question stays under the wording that it was given for. */
function storedText(lab: PageLab, { text, earlierTexts, part }: PageQuestion): string {
  return (
    [text, ...earlierTexts].find((wording) => store.get(storeKey('prediction', lab, wording, part)) !== null) ?? text
  );
}

function keyOf(kind: KeyKind, lab: PageLab, question: PageQuestion): string {
  return storeKey(kind, lab, storedText(lab, question), question.part);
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
    `Recorded on ${lab.origin}. Ranges are confidence intervals. The tables and charts are below, also those that a lab would put into its report. Another machine, or another run, gives other values.`,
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
