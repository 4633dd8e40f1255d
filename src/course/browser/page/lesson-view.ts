/** A lesson, to read or to project section by section. lesson.css does the layout. */
import { element, setText } from '../../../check/play/page/element.ts';
import type { CourseData, PageLesson } from '../data.ts';
import { SLIDE_STEPS, slideKey } from '../slide-keys.ts';
import { button, type View, withMarkup } from './markup.ts';
import { schedulerFrame } from './scheduler-frame.ts';

export function lessonView(course: CourseData, { route, title, html, programs }: PageLesson): View {
  const sections = splitAtHeadings(withMarkup('', html));
  const position = element('span', { role: 'status' });
  let current = 0;
  const show = (index: number): void => {
    current = Math.max(0, Math.min(index, sections.length - 1));
    for (const section of sections) section.classList.toggle('current', section === sections[current]);
    setText(position, `${current + 1} / ${sections.length}`);
  };
  const project = (isOn: boolean): void => {
    if (isOn) show(sections.findIndex((section) => section.getBoundingClientRect().bottom > 0));
    root.classList.toggle('projected', isOn);
    scheduler?.post({ isProjected: isOn });
    if (isOn) root.focus();
    else sections[current].scrollIntoView({ behavior: 'instant' });
  };
  const isProjected = (): boolean => root.classList.contains('projected');
  const onSlideKey = (key: string): void => {
    // The focus may be in the stepper, which is about to be hidden.
    root.focus({ preventScroll: true });
    if (key === 'Escape') project(false);
    else show(current + SLIDE_STEPS[key]);
  };
  const onKey = (event: KeyboardEvent): void => {
    const key = slideKey(event);
    if (!isProjected() || key === null) return;
    // Space would also press the button that has the focus.
    event.preventDefault();
    onSlideKey(key);
  };
  const scheduler =
    programs &&
    schedulerFrame(course, () => ({ id: route, ...programs, answers: {}, isProjected: isProjected() }), { onSlideKey });

  const reading = [button('Project', () => project(true)), button('Print', () => print())];
  const projecting = [
    button('←', () => show(current - 1), { 'aria-label': 'Previous section' }),
    position,
    button('→', () => show(current + 1), { 'aria-label': 'Next section' }),
    button('Print', () => print()),
    button('Close', () => project(false)),
  ];
  const root: HTMLElement = element(
    'article',
    { class: 'prose document lesson', tabindex: -1 },
    element('div', { class: 'buttons reading' }, reading),
    sections,
    element('div', { class: 'buttons projecting' }, projecting),
  );
  for (const item of root.querySelectorAll('li')) markDetail(item);
  if (scheduler) root.querySelector('.scheduler')?.parentElement?.append(scheduler.root);
  addEventListener('keydown', onKey);
  const remove = (): void => {
    removeEventListener('keydown', onKey);
    scheduler?.remove();
  };
  return { title, root, remove };
}

/** If a list item begins in bold, only that part is projected. */
function markDetail(item: HTMLLIElement): void {
  const [lead, ...rest] = item.childNodes;
  if (lead?.nodeName !== 'STRONG') return;
  const detail = element('span', { class: 'detail' });
  detail.append(...rest);
  item.append(detail);
}

function splitAtHeadings(content: HTMLElement): HTMLElement[] {
  const sections: HTMLElement[] = [];
  for (const child of [...content.children]) {
    if (child instanceof HTMLHeadingElement) sections.push(element('section'));
    sections.at(-1)?.append(child);
  }
  return sections;
}
