/** The course's page: its top bar, and the view that the address names, as `#route` or `#route@heading`. */
import { element, setText } from '../../../check/play/page/element.ts';
import type { CourseData } from '../data.ts';
import { download } from './download.ts';
import { forgetUndoHistories } from './editor.ts';
import { ExerciseView, forgetResults } from './exercise-view.ts';
import { labView } from './lab-view.ts';
import { lessonView } from './lesson-view.ts';
import { button, type View, withMarkup } from './markup.ts';
import { store } from './store.ts';
import { syllabusView } from './syllabus-view.ts';
import { unpack } from './unpack.ts';
import { upload } from './upload.ts';
import { Work } from './work.ts';
import { fillFields, nameField } from './written-fields.ts';

const NOT_SAVED =
  'This browser does not save your work: its storage is blocked or full. Press Download answers before you close or reload the page.';
const EMPTY_IN_FIREFOX =
  'Missing earlier work? Load its download. Firefox saves by file path: open this page under its old name and folder, and download there.';
const CONFIRM_CLEARING =
  'Delete your name, code, written answers and progress from this browser, also those of other pages of this course? This cannot be undone. To keep a copy, cancel and press Download answers first.';
const TOO_OLD = 'This browser is too old for the graders. Update it, or use a current version of Chrome or Edge.';

const container = document.getElementById('crosscore-course') as HTMLElement;
const main = element('main', { tabindex: -1 });
const warning = element('p', { class: 'notice warning', role: 'alert' });
const message = element('p', { class: 'notice', role: 'status' });
const progress = element('span', { class: 'progress' });
const neighbours = element('span', { class: 'neighbours' });
/** By the title of a view: how far its text was read, for the way back from a link. */
const positions = new Map<string, number>();
let view: View | undefined;
let hasUnsavedWork = false;

function start(course: CourseData): void {
  container.replaceChildren(topBar(course), main);
  const update = (): void => {
    setText(progress, progressText(course));
    setText(warning, store.isFailing ? NOT_SAVED : '');
  };
  store.addEventListener('change', () => {
    hasUnsavedWork = store.isFailing;
    setText(message, '');
    update();
  });
  store.addEventListener('external', () => {
    view?.refresh?.();
    fillFields();
    update();
  });
  // The next student must not undo their way back to earlier work, so the editor and all fields are replaced.
  const restart = (): void => {
    view?.remove?.();
    view = undefined;
    forgetUndoHistories();
    forgetResults();
    hasUnsavedWork &&= store.keys().length > 0;
    setText(message, '');
    container.replaceChildren(topBar(course), main);
    update();
    show(course);
  };
  store.addEventListener('cleared', restart);
  // A page in the browser's back/forward cache is not told what other tabs do.
  addEventListener('pageshow', ({ persisted }) => persisted && restart());
  addEventListener('beforeunload', (event) => hasUnsavedWork && event.preventDefault());
  addEventListener('hashchange', () => {
    setText(message, '');
    const heading = show(course);
    (heading ?? main).focus({ preventScroll: !heading });
  });
  update();
  const savesByPath = location.protocol === 'file:' && navigator.userAgent.includes('Firefox/');
  if (savesByPath && store.keys().length === 0 && !store.isFailing) setText(message, EMPTY_IN_FIREFOX);
  show(course)?.focus();
}

function progressText({ exercises }: CourseData): string {
  if (exercises.length === 0) return '';
  const passed = exercises.map((exercise) => new Work(exercise)).filter(({ hasPassed }) => hasPassed);
  const partly = passed.filter(({ hasPassedEveryStage }) => !hasPassedEveryStage);
  const text = `${passed.length} of ${exercises.length} passed`;
  return partly.length > 0 ? `${text} (${partly.length} with stages left)` : text;
}

function topBar(course: CourseData): HTMLElement {
  const save = (): void => {
    setText(message, download(course));
    hasUnsavedWork = false;
  };
  const load = async (): Promise<void> => {
    setText(message, await upload([...(chooser.files ?? [])], course));
    chooser.value = '';
    show(course);
  };
  const clear = (): void => {
    if (!confirm(CONFIRM_CLEARING)) return;
    store.clear();
    main.focus({ preventScroll: true });
    setText(message, 'Your work has been deleted from this browser. Also delete any download that you leave behind.');
  };
  const chooser: HTMLInputElement = element('input', { type: 'file', multiple: true, hidden: true, change: load });
  const links = [element('a', { href: '#syllabus' }, 'Syllabus'), progress, neighbours];
  const bar = element(
    'div',
    { class: 'bar' },
    element('span', { class: 'brand' }, 'crosscore course'),
    element('nav', { 'aria-label': 'Course' }, links),
    element(
      'span',
      { class: 'buttons' },
      nameField(),
      button('Download answers', save),
      button('Load answers', () => chooser.click()),
      button('Clear work', clear),
    ),
    chooser,
  );
  return element('header', {}, bar, warning, message);
}

/** Returns the heading that the address names. */
function show(course: CourseData): HTMLElement | undefined {
  const { exercises, opening } = course;
  const isNewcomer = exercises.every((one) => new Work(one).ownText === null);
  if (location.hash === '' && opening && isNewcomer) history.replaceState(null, '', `#${opening}`);
  const [route, anchor] = location.hash.slice(1).split('@');
  // Without a route, a newcomer gets the first exercise, and anyone else the first that has not passed.
  const exercise =
    route === '' ? exercises.find((one) => !new Work(one).hasPassed) : exercises.find((one) => one.route === route);
  if (route === '' && exercise) history.replaceState(null, '', `#${exercise.route}`);
  if (view) positions.set(view.title, scrolled().scrollTop);
  view?.remove?.();
  view = exercise ? new ExerciseView(course, exercise) : otherView(course, route);
  main.replaceChildren(view.root);
  fillFields();
  view.attached?.();
  document.title = `${view.title} · crosscore course`;
  const at = exercise ? exercises.indexOf(exercise) : Number.NaN;
  const [previous, next] = [exercises[at - 1], exercises[at + 1]];
  neighbours.replaceChildren(
    previous
      ? element(
          'a',
          { href: `#${previous.route}`, 'aria-label': `Previous exercise: ${previous.id}` },
          `← ${previous.id}`,
        )
      : '',
    next ? element('a', { href: `#${next.route}`, 'aria-label': `Next exercise: ${next.id}` }, `${next.id} →`) : '',
  );
  scrolled().scrollTo({ top: positions.get(view.title) ?? 0, behavior: 'instant' });
  const heading = [...main.querySelectorAll<HTMLElement>('[data-anchor]')].find(
    ({ dataset }) => dataset.anchor === anchor,
  );
  heading?.setAttribute('tabindex', '-1');
  return heading;
}

/** In two columns, the handout scrolls by itself. */
function scrolled(): Element {
  const pane = main.querySelector('.pane');
  return pane && pane.scrollHeight > pane.clientHeight ? pane : document.documentElement;
}

function otherView(course: CourseData, route: string): View {
  const lab = course.labs.find((one) => one.route === route);
  if (lab) return labView(lab);
  const lesson = course.lessons.find((one) => one.route === route);
  if (lesson) return lessonView(course, lesson);
  const found = course.documents.find((one) => one.route === route);
  return found ? { title: found.title, root: withMarkup('prose document', found.html) } : syllabusView(course);
}

// The iterator helpers are the newest feature that the graders use.
if ('Iterator' in globalThis)
  unpack('course')
    .json()
    .then(start)
    .catch((error) => setText(container, `This page is damaged. Get it again. (${error})`));
else setText(container, TOO_OLD);
