import type { NodeId } from '#shared/sim/operation.ts';
import type { AddressChange } from '#shared/wire/address-change.ts';
import type { ServerPayload } from '#shared/wire/events.ts';
import type { Interlude } from '#shared/wire/interlude.ts';
import type { MeetingEnding } from '#shared/wire/meeting-ending.ts';
import type { Revision } from '#shared/wire/presses.ts';
import type { ShownPage } from '#shared/wire/slide-pages.ts';
import type { PersonId } from '#server/clusters/seats/connection.ts';
import type { CurrentAct } from '../acts/current-act.ts';
import type { SeatedCluster } from '../acts/seated-cluster.ts';
import type { Tallies } from '../acts/tallies.ts';
import type { StoredClassroom } from '../state/stored-classroom.ts';
import type { ClassPages } from '../teaching/pdf/class-pages.ts';
import type { EarlierScreen } from './earlier-screen.ts';
import { endingView } from './ending-view.ts';
import type { FateNotices } from './fate-notices.ts';
import { once } from '#server/base/once.ts';
import { interludeOf, isAskedOutsideRound, planViewOf } from './plan-view.ts';
import { message, type Message } from './publisher.ts';
import { arePhonesInUse, sequenceMessages } from './sequence-view.ts';
import type { ActivityView } from './viewer.ts';

/** Everything that views are computed from. */
export interface ViewSources {
  readonly stored: Pick<
    StoredClassroom,
    'roster' | 'history' | 'questions' | 'wall' | 'marking' | 'meetings' | 'plan' | 'sequence' | 'headcount'
  >;
  readonly act: CurrentAct;
  readonly activities: { view(): ActivityView };
  readonly pages: Pick<ClassPages, 'shown' | 'present' | 'wanted'>;
  readonly earlierScreen: Pick<EarlierScreen, 'view'>;
  readonly tallies: Tallies;
  readonly fateNotices: FateNotices;
  /** The clusters that the instructor has chosen for the wall. */
  readonly onWall: readonly string[];
  readonly isPodiumShown: boolean;
  readonly meetingEnding: MeetingEnding | null;
  readonly isBlank: boolean;
  readonly revision: () => Revision;
  /** Milliseconds since 1970. */
  readonly now: () => number;
  /** Students who have found no free node. */
  readonly waiting: () => number;
  readonly joinUrls: () => string[];
  readonly addressChange: () => AddressChange | null;
  readonly isInstructorHere: () => boolean;
  /** Null for a server that shares no classes. */
  readonly owner: ServerPayload<'owner'> | null;
}

/** The views of a classroom at one moment. They alone decide who may see what. Shared parts are computed once, on demand. */
export class Snapshot {
  readonly #sources: ViewSources;
  readonly #activities: ActivityView;
  readonly #ending = once(() => endingView(this.#sources.stored, this.#sources.isPodiumShown));
  readonly #wallInterlude = once(() =>
    this.#slideFields(interludeOf(this.#sources.stored), this.#sources.pages.shown),
  );
  readonly #phoneInterlude = once(() => {
    const { stored, pages } = this.#sources;
    return stored.sequence.lookingAt === null || arePhonesInUse(stored)
      ? this.#slideFields(interludeOf(stored), pages.present)
      : this.#slideFields({ kind: 'slides', title: '' }, pages.shown);
  });
  readonly #earlierScreen = once(() => this.#sources.earlierScreen.view());
  readonly #sequence = once(() =>
    sequenceMessages(this.#sources.stored, this.#sources.meetingEnding !== null),
  );
  readonly #isOutsideRound = once(() => isAskedOutsideRound(this.#sources.stored));
  readonly #classroom = once(() => this.#computeClassroom());
  readonly #classroomKey = once(() => JSON.stringify(this.#classroom()));

  constructor(sources: ViewSources) {
    this.#sources = sources;
    this.#activities = sources.activities.view();
  }

  studentView(seated: SeatedCluster, person: PersonId, node: NodeId): Message[] {
    const { roster, history } = this.#sources.stored;
    const { cluster } = seated;
    const { id } = cluster;
    const { clusters } = history.current;
    const { stored, meetingEnding, isInstructorHere } = this.#sources;
    // The wall's notice does not outlast a restart, but the class is still dismissed.
    const isFinishedForToday = meetingEnding !== null || (stored.meetings.isInRecess && !isInstructorHere());
    return [
      message('part', {
        act: history.number,
        cluster: clusters.indexOf(id) + 1,
        clusters: clusters.length,
        sharing: Math.max(0, roster.at(id, node).length - 1),
        ...(isFinishedForToday && { isFinishedForToday }),
        ...this.#phoneInterlude(),
        ...(this.#isOutsideRound() && { isOutsideRound: true }),
      }),
      ...this.#activities({ role: 'student', cluster, person, node }),
      ...this.#sources.fateNotices.messages(cluster, node, history.number),
      message('class', seated.classSummary(person, node)),
    ];
  }

  wallView(seated: SeatedCluster): Message[] {
    const { stored, joinUrls, isInstructorHere, meetingEnding } = this.#sources;
    const people = stored.wall.current.namesShown ? seated.clusterRoster.persons() : [];
    const names = Object.fromEntries(
      people.flatMap(({ node, name }) => (name === null ? [] : [[node, name] as const])),
    );
    const payload = { names, joinUrls: joinUrls(), instructorHere: isInstructorHere() };
    return [
      message('names', payload, JSON.stringify([seated.cluster.id, payload])),
      // Before `classroom`, which says that the wall shows it.
      ...(meetingEnding === null ? [] : [message('meeting-ending', meetingEnding)]),
      this.#earlierScreen(),
      ...this.#watcherView(seated, 'screen'),
    ];
  }

  consoleView(seated: SeatedCluster): Message[] {
    const { stored, joinUrls, addressChange, revision, now } = this.#sources;
    const wantedPages = this.#sources.pages.wanted;
    const plan = { ...planViewOf(stored), ...(wantedPages.length > 0 && { wantedPages }) };
    const { cluster, clusterRoster } = seated;
    const { health } = cluster.sequencer;
    const people = {
      people: clusterRoster.persons(),
      namesShown: stored.wall.current.namesShown,
      bots: cluster.bots.load,
      joinUrls: joinUrls(),
      trouble: health.kind === 'well' || cluster.hasFailed ? null : health.message,
    };
    const readiness = { ...clusterRoster.readiness(), blocked: stored.roster.blocked };
    // Consoles count an absence on by themselves, and start afresh when they look at another cluster.
    const presences = people.people.map(({ name, presence, awayMs, agrees }) => [
      name,
      presence,
      awayMs !== 0,
      agrees,
    ]);
    const key = JSON.stringify([cluster.id, { ...people, people: presences }, readiness]);
    return [
      // First, so that a console never presses in a new act with the revision of the old one.
      message('revision', revision()),
      message('teaching-plan', { ...plan, now: now() }, JSON.stringify(plan)),
      ...this.#sequence(),
      message('people', people, key),
      message('readiness', readiness, key),
      ...(stored.wall.current.usedOrigin === undefined
        ? []
        : [message('address-change', { change: addressChange() })]),
      ...this.#watcherView(seated, 'instructor'),
    ];
  }

  #slideFields(
    interlude: Interlude | null,
    shownPage: ShownPage | null,
  ): { interlude?: Interlude; shownPage?: ShownPage } {
    return this.#sources.act.ended
      ? {}
      : { ...(interlude && { interlude }), ...(shownPage && { shownPage }) };
  }

  #watcherView(seated: SeatedCluster, role: 'screen' | 'instructor'): Message[] {
    const { act, owner, stored } = this.#sources;
    const own = { looksAt: seated.cluster.id, sharing: role === 'instructor' ? this.#sharing() : [] };
    return [
      message('language', { language: stored.wall.current.language ?? null }),
      ...(owner === null ? [] : [message('owner', owner)]),
      ...(act.ended ? [message('ending', this.#ending())] : []),
      message('classroom', { ...this.#classroom(), ...own }, JSON.stringify(own) + this.#classroomKey()),
      ...this.#activities({ role }),
    ];
  }

  #computeClassroom(): Omit<ServerPayload<'classroom'>, 'looksAt' | 'sharing'> {
    const { stored, act, tallies, onWall, waiting } = this.#sources;
    const { history, roster } = stored;
    const { teachingPlan: plan, isImplied } = stored.plan.current ?? {};
    const absent = roster.size === 0 ? stored.headcount : 0;
    return {
      act: history.number,
      overflow: history.current.overflow,
      clusters: act.seated.map((seated) => tallies.summaryOf(seated)),
      wall: [...onWall],
      ...(stored.wall.current.skipsMotion === true && { skipsMotion: true }),
      ...(this.#sources.isBlank && !act.ended && { isBlank: true }),
      ...(this.#sources.meetingEnding !== null && { isFinishedForToday: true }),
      ...(stored.sequence.isBetweenMeetings(this.#sources.now()) && { isBetweenMeetings: true }),
      ...(plan !== undefined && isImplied !== true && { plan: { id: plan.id, title: plan.title } }),
      ...this.#wallInterlude(),
      ...(absent > 0 && { absent }),
      pointFor: stored.marking.current.counts,
      students: roster.size,
      waiting: waiting(),
      past: history.results.map((results) => [...results]),
      ended: act.ended,
    };
  }

  #sharing(): ServerPayload<'classroom'>['sharing'] {
    const { roster } = this.#sources.stored;
    const sharers =
      sharersByRoster.get(roster.present) ??
      roster.present.flatMap((person) => {
        const place = roster.placeOf(person);
        if (place === null || roster.at(place.cluster, place.node).length < 2) return [];
        return [{ person, name: roster.nameOf(person) ?? '', ...place }];
      });
    sharersByRoster.set(roster.present, sharers);
    return sharers;
  }
}

/** Keyed by identity: any change to a student creates a new list of those present. */
const sharersByRoster = new WeakMap<readonly PersonId[], ServerPayload<'classroom'>['sharing']>();
