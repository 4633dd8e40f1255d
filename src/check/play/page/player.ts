/** The page: a program, its threads, and a player who schedules them. */
import type { Game } from '../game.ts';
import type { Session } from '../session.ts';
import type { ShortestFault } from '../shortest-fault.ts';
import type { PlayData } from './data.ts';
import { element, setText } from './element.ts';
import { listenToKeys } from './keys.ts';
import { type Link, linkText, readLink, showLink } from './link.ts';
import { broken, claimed, goalText, type Message, outlook, standing, unbroken, unjudged, wayText } from './message.ts';
import { Playback } from './playback.ts';
import { ProgramView } from './program-view.ts';
import { Searching } from './searching.ts';
import { type Answers, Solved } from './solved.ts';
import { isOffered, ToolsView } from './tools-view.ts';

const OLD_LINK = 'This link belongs to another version of the source: its steps may mean something else now. ';
const BAD_LINK = 'This link is incomplete or belongs to another page. ';

export class Player {
  readonly #data: PlayData;
  readonly #games: readonly Game[];
  readonly #select: HTMLSelectElement;
  readonly #goal = element('p');
  /** Stays in the page: a screen reader does not read out a status that is new. */
  readonly #message = element('p', { class: 'message', role: 'status' });
  readonly #tools: ToolsView;
  readonly #searching = new Searching();
  readonly #playback = new Playback();
  readonly #solved: Answers;
  readonly #progress = element('span');
  /** The fewest preemptions that break each program, as far as known. */
  readonly #best = new Map<Game, number>();
  /** Stands before every message until the player does something. */
  #notice = '';
  #view: ProgramView;

  constructor(data: PlayData, games: readonly Game[], solved: Answers = new Solved()) {
    this.#solved = solved;
    this.#data = data;
    this.#games = games;
    const options = games.map(({ program }, index) => element('option', { value: index }, program.name));
    this.#select = element('select', { change: () => this.#choose(games[Number(this.#select.value)]) }, options);
    this.#tools = new ToolsView(this, data);
    this.#view = this.#viewOf(games[0]);
    listenToKeys(this, data);
    addEventListener('hashchange', () => this.#open(readLink(location.hash)));
    document.body.append(this.#page());
    this.#open(readLink(location.hash) ?? data.start ?? null);
  }

  #page(): HTMLElement {
    const { title, subject } = this.#data;
    const { threads, panels } = this.#view;
    const header = element(
      'header',
      {},
      element('h1', {}, 'You are the scheduler'),
      element('label', {}, `${title} (${subject}) `, this.#select, this.#progress),
      this.#goal,
    );
    return element('main', {}, header, threads.root, this.#message, this.#tools.root, panels);
  }

  #viewOf(game: Game): ProgramView {
    return new ProgramView(game, this.#data, this);
  }

  #choose(game: Game): void {
    this.#halt();
    const { threads, panels } = this.#view;
    this.#view = this.#viewOf(game);
    threads.root.replaceWith(this.#view.threads.root);
    panels.replaceWith(this.#view.panels);
    this.#select.value = String(this.#games.indexOf(game));
    this.#goal.textContent = goalText(game, this.#data.onlySteps);
    this.#update();
  }

  #open(link: Link | null): void {
    const game = this.#games.find(({ program }) => program.name === link?.program);
    this.#choose(game ?? this.#games[0]);
    if (!link) return;
    const { session } = this.#view;
    let isCurrent = true;
    try {
      if (game && link.schedule) isCurrent = session.open(link.schedule);
      this.#notice = !game ? BAD_LINK : isCurrent ? '' : OLD_LINK;
    } catch {
      this.#notice = BAD_LINK; // no schedule
    }
    this.#update();
    // The explorer's schedule of a livelock ends before threads begin to turn in circles: a search shows that they do.
    const isFailure = isCurrent && link === this.#data.start && session.steps.length > 0;
    const isUnexplained = isFailure && session.faults.length === 0 && !this.#verdict();
    if (isUnexplained && isOffered('askOutlook', this.#data)) this.askOutlook();
  }

  /** Shows the session's state; `message` instead of the usual one. */
  #update(message?: Message): void {
    const { session } = this.#view;
    this.#view.update();
    this.refreshAnswers();
    const best = this.#best.get(session.game);
    const given = message ?? this.#verdict() ?? (this.#data.onlySteps ? unjudged(session) : undefined);
    this.#say(given ?? standing(session, best ?? null));
    showLink(this.#link());
    if (!given && best === undefined && session.faults.length > 0) this.#findBest();
  }

  /** Shows which puzzles are solved. Call it if the answers have changed elsewhere. */
  refreshAnswers(): void {
    const { session } = this.#view;
    this.#tools.update(session, this.#solved.answerTo(session.game) !== undefined);
    if (this.#data.exercise) this.#showProgress();
  }

  #showProgress(): void {
    const solved = this.#games.filter((game) => this.#solved.answerTo(game));
    for (const [at, game] of this.#games.entries())
      setText(this.#select.options[at], `${game.program.name}${solved.includes(game) ? ' ✓' : ''}`);
    setText(this.#progress, ` ${solved.length} solved`);
  }

  /** At the end of a grader's counterexample. */
  #verdict(): Message | undefined {
    const { verdict, schedule } = this.#data.start ?? {};
    if (!verdict || this.#view.session.schedule !== schedule) return undefined;
    return { mood: 'bad', title: 'Broken.', text: verdict };
  }

  #link(): Link {
    const { game, schedule } = this.#view.session;
    return { program: game.program.name, schedule };
  }

  #say({ mood, title, text }: Message): void {
    this.#message.dataset.mood = mood;
    this.#message.replaceChildren(this.#notice, ...(title ? [element('strong', {}, title), ' '] : []), text);
  }

  #halt(): void {
    this.#notice = '';
    this.#searching.stop();
    this.#playback.stop();
  }

  /** To tell the player whether it can be done with fewer preemptions. */
  #findBest(): void {
    const { session } = this.#view;
    this.#searching.run(
      () => session.shortestFault(),
      () => {},
      ({ way }) => {
        if (way) this.#best.set(session.game, way.preemptions);
        this.#say(standing(session, way?.preemptions ?? null));
      },
    );
  }

  step(choice: number): void {
    this.#ownMove((session) => session.step(choice));
  }

  run(thread: number): void {
    this.#ownMove((session) => session.run(thread) > 0);
  }

  goTo(step: number): void {
    this.#answer(this.#view.session.goTo(step));
  }

  /** Only the player's own steps solve a puzzle, not a link or a search. */
  #ownMove(move: (session: Session) => boolean): void {
    const { session } = this.#view;
    const wasBroken = session.faults.length > 0;
    const hasMoved = move(session);
    const [fault] = session.faults;
    if (this.#data.exercise && fault && !wasBroken)
      this.#solved.add(session.game, { schedule: session.schedule, preemptions: fault.preemptions });
    this.#answer(hasMoved);
  }

  /** What is not possible has no effect: a search goes on. */
  #answer(hasMoved: boolean): void {
    if (!hasMoved) return;
    this.#halt();
    this.#update();
  }

  back(): void {
    this.goTo(this.#view.session.steps.length - 1);
  }

  forward(): void {
    this.goTo(this.#view.session.steps.length + 1);
  }

  restart(): void {
    this.goTo(0);
  }

  askOutlook(): void {
    this.#halt();
    const { session } = this.#view;
    const say = (search: Parameters<typeof outlook>[0]): void => this.#say(outlook(search, session.steps.length));
    this.#searching.run(() => session.nextFault(), say, say);
  }

  #searchFromStart(onEnd: (search: ShortestFault) => void): void {
    this.#halt();
    const { session } = this.#view;
    this.#searching.run(
      () => session.shortestFault(),
      (search) => this.#say(unbroken(search)),
      onEnd,
    );
  }

  showShortest(): void {
    const { session } = this.#view;
    this.#searchFromStart((search) => {
      const { way } = search;
      if (!way) {
        this.#say(unbroken(search, session.game.program.why));
        return;
      }
      this.#best.set(session.game, way.preemptions);
      session.play(way.path);
      const text = `${wayText(way)}.`;
      this.#playback.run(way.path.length, (step, isLast) => {
        session.goTo(step);
        const onTheWay: Message = { mood: 'calm', title: 'The shortest way:', text };
        this.#update(!isLast ? onTheWay : session.faults.length > 0 ? undefined : broken(way));
      });
    });
  }

  claimHolds(): void {
    const { session } = this.#view;
    this.#searchFromStart((search) => {
      if (!search.way && search.isComplete) this.#solved.add(session.game, { schedule: '', preemptions: 0 });
      this.#update(claimed(search, session.game.program.why));
    });
  }

  showAnswer(): void {
    const { game } = this.#view.session;
    const answer = this.#solved.answerTo(game);
    if (answer?.schedule) this.#open({ program: game.program.name, schedule: answer.schedule });
    else if (answer) this.claimHolds();
  }

  copyLink(): void {
    this.#halt();
    const copied = (): void => this.#say({ mood: 'calm', title: 'Copied.', text: 'The link leads to this step.' });
    const failed = (): void =>
      this.#say({ mood: 'calm', text: 'Copy it from the address bar: it leads to this step.' });
    if (navigator.clipboard)
      navigator.clipboard.writeText(new URL(linkText(this.#link()), location.href).href).then(copied, failed);
    else failed();
  }
}
