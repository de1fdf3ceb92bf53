import type { NodeId } from '../../../shared/sim/operation.ts';
import type { ServerPayload } from '../../../shared/wire/events.ts';
import type { Clock } from '../../clock.ts';
import type { Cluster } from '../../clusters/cluster.ts';
import type { Connection, PersonId } from '../../clusters/seats/audience.ts';
import { groupsOf } from '../../clusters/seats/seating.ts';
import type { People } from '../state/people.ts';
import type { Roll } from '../seating/roll.ts';

const PEOPLE_EVERY_MS = 250;
/** How often it looks whether the server has other addresses: nobody reports that a laptop has changed its network. */
const ADDRESSES_EVERY_MS = 1000;
/** Browsers that do not keep up or store nothing are looked for this often: nobody reports them. */
const LOOK_EVERY_MS = 1000;

export interface BulletinParts {
  readonly cluster: Cluster;
  readonly people: People;
  readonly roll: Roll;
  readonly clock: Clock;
  readonly joinUrls: () => string[];
  readonly isInstructorHere: () => boolean;
}

/** What people at a cluster are told that is in no recording: names, who is there, and each student's own news. */
export class Bulletin {
  readonly #parts: BulletinParts;
  readonly #told = new Map<PersonId, string>();
  #changed = false;
  #sentAt = 0;
  #toldUrls = '';
  #urlsAt = 0;
  #troubled = ';';
  #lookedAt = 0;

  constructor(parts: BulletinParts) {
    this.#parts = parts;
  }

  newsOf(
    person: PersonId,
    node: NodeId,
    groups = groupsOf(this.#parts.cluster.sequencer.fold),
  ): ServerPayload<'class'> {
    const { fold } = this.#parts.cluster.sequencer;
    const { held, pacePerMille, ended } = fold.class;
    const name = this.#parts.people.nameOf(person) ?? '';
    return { name, group: groups.get(node) ?? null, held, pacePerMille, ended };
  }

  /** Tells a student the news, whether there is any or not. */
  greet(person: PersonId, node: NodeId, connection: Connection): void {
    const news = this.newsOf(person, node);
    this.#told.set(person, JSON.stringify(news));
    connection.send('class', news);
  }

  /** Tells every student for whom something is new. */
  sendNews(): void {
    const groups = groupsOf(this.#parts.cluster.sequencer.fold);
    this.#parts.cluster.seats.tell(({ person, node, connection }) => {
      const news = this.newsOf(person, node, groups);
      const text = JSON.stringify(news);
      if (this.#told.get(person) === text) return;
      this.#told.set(person, text);
      connection.send('class', news);
    });
  }

  peopleChanged(): void {
    this.#changed = true;
  }

  /** Where students join, the address that the instructor has chosen first. */
  get joinUrls(): readonly string[] {
    const { people, joinUrls } = this.#parts;
    const { joinUrl } = people.shown;
    // One that leads here no more is forgotten until it does again.
    return joinUrls().sort((a, b) => Number(b === joinUrl) - Number(a === joinUrl));
  }

  tick(now: number): void {
    if (now - this.#urlsAt >= ADDRESSES_EVERY_MS) {
      this.#urlsAt = now;
      this.#changed ||= this.joinUrls.join(' ') !== this.#toldUrls;
    }
    if (now - this.#lookedAt >= LOOK_EVERY_MS) this.#lookForTrouble(now);
    if (this.#changed && now - this.#sentAt >= PEOPLE_EVERY_MS) this.sendPeople();
  }

  #lookForTrouble(now: number): void {
    this.#lookedAt = now;
    const { slow, forgets } = this.#parts.roll.readiness();
    const text = [slow, forgets].join(';');
    if (text !== this.#troubled) this.#changed = true;
    this.#troubled = text;
  }

  sendPeople(): void {
    const { people, cluster, roll, clock } = this.#parts;
    const { sequencer, watchers, bots } = cluster;
    this.#changed = false;
    this.#sentAt = clock.now();
    const { health } = sequencer;
    const joinUrls = [...this.joinUrls];
    this.#toldUrls = joinUrls.join(' ');
    const persons = roll.persons();
    const { namesShown } = people.shown;
    const trouble = health.kind === 'well' ? null : health.message;
    watchers.tell('instructor', (to) =>
      to.send('people', {
        people: persons,
        namesShown,
        bots: bots.load,
        joinUrls,
        trouble,
      }),
    );
    const readiness = { ...roll.readiness(), blocked: people.blocked };
    watchers.tell('instructor', (to) => to.send('readiness', readiness));
    const shown = persons.flatMap(({ node, name }) => (namesShown && name !== null ? [[node, name]] : []));
    const names = Object.fromEntries(shown) as Record<NodeId, string>;
    const instructorHere = this.#parts.isInstructorHere();
    watchers.tell('screen', (to) => to.send('names', { names, joinUrls, instructorHere }));
  }
}
