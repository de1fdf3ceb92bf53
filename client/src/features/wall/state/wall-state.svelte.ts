import { untrack } from 'svelte';
import type { BoardId } from '#shared/boards/boards.ts';
import { locationOf } from '#shared/classroom/recording-id.ts';
import type { StepId } from '#shared/round/steps.ts';
import type { Foreground } from '#shared/teaching/foreground.ts';
import { classroomOf } from '#shared/classroom/recording-id.ts';
import type { ServerPayload } from '#shared/wire/events.ts';
import type { MeetingEnding } from '#shared/wire/meeting-ending.ts';
import type { EarlierScreen } from '#shared/wire/sequence.ts';
import { ClassroomState } from '#client/src/live/classroom.svelte.ts';
import type { ConnectionState } from '#client/src/live/connection.svelte.ts';
import type { LiveCluster } from '#client/src/live/live-cluster.svelte.ts';
import { openConnection } from '#client/src/net/connection.ts';
import { toggleFullScreen } from '#client/src/ui/full-screen.ts';
import { isSolo } from '#client/src/ui/site.ts';
import { hasActivityStarted } from '../modes/lobby.ts';
import { LookBack } from './look-back.svelte.ts';
import { Sight, type PageReplay } from './sight.svelte.ts';
import { wallKeyOf } from './wall-key.ts';

/** How long the cursor stays after it was moved. */
const CURSOR_MS = 3000;
/** How long the wall has nothing but the name of the system that is played from now on. */
const ACT_MS = 4000;
const UNANNOUNCED_BOARDS: readonly BoardId[] = ['reads', 'shop'];

/** What the wall shows: an activity, how to join, a title alone, the next act, one, two or many clusters, the final results, or an earlier poll or result. */
type View =
  | Exclude<Foreground, 'lesson' | 'cluster'>
  | 'slide'
  | 'join'
  | 'interlude'
  | 'act'
  | 'one'
  | 'two'
  | 'many'
  | 'results'
  | 'earlier-poll'
  | 'earlier-result';

/** The wall: a watched classroom, and what its keys and the mouse do. */
export class Wall {
  readonly code: string;
  readonly #classroom = new ClassroomState();
  #earlier: EarlierScreen | null = $state.raw(null);
  /** What the teacher has put on the wall again. Null in the present. */
  readonly earlier = $derived(this.#classroom.summary?.ended === false ? this.#earlier : null);
  /** The teacher has finished for today. */
  readonly isSavedNoticeShown = $derived(
    this.#classroom.summary?.isFinishedForToday === true && this.earlier === null,
  );
  readonly #earlierQuestion = $derived.by(() => {
    const { content } = this.earlier ?? {};
    if (content?.kind === 'case') return ClassroomState.frozenWith(null, content.case);
    return content?.kind === 'question' ? ClassroomState.frozenWith(content.question, null) : null;
  });
  /** What the last meeting to finish has shown. */
  meetingEnding: MeetingEnding = $state.raw({ result: null, missed: null });
  cursorHidden = $state(false);
  /** Shows the cluster in place of the lobby's join card. */
  skipsLobby = $state(isSolo);
  /** The cluster that somebody has pressed on, to see it large. */
  #large: string | null = $state(null);
  /** True while J has turned the join card round: on while the class runs, off in the lobby. */
  #turned = $state(false);
  /** Latched: a class that has begun does not go back to its lobby when all is healed, only for its next meeting. */
  #hasStarted = $state(false);
  #isActStarting = $state(false);
  /** The other one of two clusters side by side. */
  #second: Sight | null = $state.raw(null);
  #secondOf: string | null = null;
  /** What the classroom was like when it was heard of last. */
  #known: { readonly act: number; readonly wall: string; readonly ended: boolean } | null = null;
  #slideIndex: number | undefined;
  readonly #open: typeof openConnection;
  readonly #pageReplay: PageReplay | undefined;
  readonly #first: Sight;
  readonly #lookBack: LookBack;
  #cursorTimer: ReturnType<typeof setTimeout> | undefined;
  #actTimer: ReturnType<typeof setTimeout> | undefined;

  /** The class's ID, once all its acts are over and counted; null before. */
  readonly endedClass: string | null = $derived.by(() => {
    const { ended = false, past = [], clusters = [] } = this.#classroom.summary ?? {};
    const hasLast = past.at(-1)?.some(({ recording }) => clusters.some(({ id }) => id === recording));
    return ended && hasLast === true ? classroomOf(clusters[0]?.id ?? '') : null;
  });

  /** The teacher's question, if it is to stand beside the picture. `view` then describes that picture. */
  readonly pollWithPicture = $derived.by(() => {
    const { poll, slide, phase, summary } = this.classroom;
    // The question then keeps the teacher's slide instead.
    if (summary?.shownPage !== undefined || this.earlier !== null) return null;
    if (poll?.keepsPicture !== true || this.classroom.wallForeground(this.live) !== 'poll') return null;
    const content = slide?.content;
    const isBareQuestion =
      content?.kind === 'question' && content.scene === null && slide?.exercise === undefined;
    return phase === 'lobby' || content?.kind === 'lobby' || isBareQuestion ? null : poll;
  });

  readonly view: View = $derived.by(() => {
    const { summary, onWall, slide } = this.classroom;
    if (this.endedClass !== null && !this.#turned && this.live.pastView === null) return 'results';
    const earlierView = this.earlier && earlierViewOf(this.earlier);
    if (earlierView !== null) return this.#turned ? 'join' : earlierView;
    // What is left to look back at is the running round or lesson, beneath slides or a question.
    const isUncovered = this.earlier !== null;
    if (summary?.interlude !== undefined && !isUncovered) {
      const isJoining = summary.interlude.kind === 'lobby' && !this.skipsLobby;
      return isJoining === this.#turned ? 'interlude' : 'join';
    }
    const foreground = this.classroom.wallForeground(this.live, this.pollWithPicture !== null || isUncovered);
    if (foreground === 'challenge' || foreground === 'case' || foreground === 'repeat')
      return this.#turned ? 'join' : foreground;
    if (slide !== null && summary?.ended !== true) {
      if (this.#turned && !isSolo) return 'join';
      if (foreground === 'cluster') return 'one';
      return foreground === 'lesson' ? 'slide' : foreground;
    }
    // The picture of the act before stays until the first one of the next has come: nobody may take it for that.
    const shown = this.live.simulation?.header.id;
    // Choosing the groups in the lobby begins no round, and the reads and the shop are not about their system.
    const { phase, roundMode, whatIfs } = this.classroom;
    // Nor does the return from a what-if, which opens at a result.
    const beginsRound = phase !== 'lobby' && phase !== 'reveal' && this.pastStep === null;
    // With five nodes, the teacher is answering a question and wants to tap them at once.
    const hasTitleCard = !UNANNOUNCED_BOARDS.includes(roundMode) && whatIfs.fiveNodes === undefined;
    const isAnnouncing = this.#isActStarting && beginsRound && hasTitleCard;
    if (isAnnouncing || (shown !== undefined && isEarlier(shown, summary?.clusters[0]?.id))) return 'act';
    // A poll has its own join code, and can be asked in the lobby.
    if (foreground === 'poll') return 'poll';
    const skipsLobby = this.skipsLobby || this.pollWithPicture !== null;
    if (summary?.ended !== true && this.#hasStarted === this.#turned && !skipsLobby) return 'join';
    if (foreground !== 'cluster' && foreground !== 'lesson') return foreground;
    if (this.#large !== null && this.#first.shows === this.#large) return 'one';
    return onWall.length > 2 ? 'many' : onWall.length === 2 ? 'two' : 'one';
  });

  /** `open` makes connections; tests give their own. */
  constructor(code: string, open = openConnection, pageReplay?: PageReplay) {
    this.code = code;
    this.#pageReplay = pageReplay;
    this.#open = open;
    this.#first = new Sight(code, () => this.#large, open, pageReplay);
    this.#first.socket.on('challenge-plot', ({ plot }) => {
      // A new round takes the join card away. This runs before the classroom's own listener.
      if (plot?.round.seed !== this.#classroom.challengePlot?.round.seed) this.#turned = false;
    });
    this.#classroom.listen(this.#first.socket);
    this.#lookBack = new LookBack(this.#first.socket, this.#classroom, () => this.#first.live.names);
    this.#first.socket.on('earlier-screen', ({ screen }) => {
      this.#earlier = screen;
      if (screen !== null) this.#turned = false;
    });
    this.#first.socket.on('meeting-ending', (ending) => (this.meetingEnding = ending));
    this.#first.socket.on('classroom', (summary) => this.#follow(summary));
    this.#first.socket.on('slide', ({ slide }) => {
      // The next slide takes the join card away.
      if (slide?.index !== this.#slideIndex) this.#turned = false;
      this.#slideIndex = slide?.index;
    });
  }

  get connection(): ConnectionState {
    return this.#first.connection;
  }

  /** The class as the wall shows it: now, at the end of `pastStep`, or with an earlier question. */
  get classroom(): ClassroomState {
    return this.#earlierQuestion ?? this.#lookBack.shown?.classroom ?? this.#classroom;
  }

  /** Of the cluster that is shown alone, or first. Like `classroom`, it is frozen while the wall looks back. */
  get live(): LiveCluster {
    return this.#lookBack.shown?.live ?? this.#first.live;
  }

  /** The class as it is now, also while the wall looks back. */
  get present(): { readonly classroom: ClassroomState; readonly live: LiveCluster } {
    return { classroom: this.#classroom, live: this.#first.live };
  }

  /** The earlier step of the round that the wall shows. Null in the present. */
  get pastStep(): StepId | null {
    return this.#lookBack.shown?.step ?? null;
  }

  /** How many have joined. */
  get students(): number {
    const { summary } = this.classroom;
    if (summary !== null) return summary.students;
    void this.live.networkView;
    return Object.values(this.live.simulation?.class.seats ?? {}).filter(({ by }) => by === 'student').length;
  }

  /** Which of several clusters is shown alone, counted from 1; null where there is only one. */
  get place(): { readonly number: number; readonly of: number } | null {
    const { clusters = [] } = this.classroom.summary ?? {};
    const number = clusters.findIndex(({ id }) => id === this.live.simulation?.header.id) + 1;
    return clusters.length > 1 && number > 0 ? { number, of: clusters.length } : null;
  }

  /** Of one cluster beside another; null until there is a picture of it. */
  liveClusterOf(cluster: string): LiveCluster | null {
    return [this.#first, this.#second].find((sight) => sight?.shows === cluster)?.live ?? null;
  }

  /** One of several clusters is shown large, because somebody has pressed on it. */
  get isLarge(): boolean {
    return this.#large !== null;
  }

  /** Shows a cluster large, or with null all of them again. */
  enlarge(cluster: string | null): void {
    if (this.#large === cluster) return;
    this.#large = cluster;
    void this.#first.socket.request('look', { cluster });
  }

  /** Call after every update. Ends the lobby, and opens a second socket when the wall shows a second cluster. */
  notice(): void {
    const { classroom, live } = this.present;
    const isLobby = classroom.phase === 'lobby';
    const hasStarted = !isLobby && (this.#hasStarted || hasActivityStarted(classroom, live));
    if (hasStarted !== this.#hasStarted) {
      this.#hasStarted = hasStarted;
      this.#turned = false;
    }
    const { summary, onWall } = classroom;
    const isPair = onWall.length === 2 && onWall.some(({ id }) => id === summary?.looksAt);
    const other =
      isPair && !this.isLarge ? (onWall.find(({ id }) => id !== summary?.looksAt)?.id ?? null) : null;
    if (other === this.#secondOf) return;
    this.#secondOf = other;
    untrack(() => this.#second?.close());
    this.#second = other === null ? null : new Sight(this.code, () => other, this.#open, this.#pageReplay);
  }

  onKey(event: KeyboardEvent): void {
    const key = wallKeyOf(event);
    if (key === 'j') this.#turned = !this.#turned;
    else if (key === 'f') void toggleFullScreen();
    else if (key === 'escape') this.enlarge(null);
  }

  onPointer(): void {
    this.cursorHidden = false;
    clearTimeout(this.#cursorTimer);
    this.#cursorTimer = setTimeout(() => (this.cursorHidden = true), CURSOR_MS);
  }

  close(): void {
    clearTimeout(this.#cursorTimer);
    clearTimeout(this.#actTimer);
    this.#second?.close();
    this.#first.close();
  }

  #follow({ act, wall, ended }: ServerPayload<'classroom'>): void {
    const before = this.#known;
    this.#known = { act, wall: wall.join(' '), ended };
    if (before === null) return;
    // The instructor has chosen since: that counts for more than what was pressed on before.
    if (before.act !== act || before.wall !== this.#known.wall) this.enlarge(null);
    if (ended && !before.ended) this.#turned = false;
    if (before.act === act) return;
    this.#isActStarting = true;
    clearTimeout(this.#actTimer);
    this.#actTimer = setTimeout(() => (this.#isActStarting = false), ACT_MS);
  }
}

/** Null for the round or lesson that is still running. */
function earlierViewOf({ content }: EarlierScreen): View | null {
  if (content.kind === 'question') return content.question.quiz?.repeat ? 'repeat' : 'earlier-poll';
  return ({ title: 'interlude', case: 'case', result: 'earlier-result', running: null } as const)[
    content.kind
  ];
}

/** Of two recordings of a classroom, whether the first is of an earlier act. */
function isEarlier(one: string, other: string | undefined): boolean {
  return other !== undefined && locationOf(one).act < locationOf(other).act;
}
