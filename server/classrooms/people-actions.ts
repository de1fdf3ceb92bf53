import { unreachable } from '../../shared/base/assert.ts';
import type { PeopleAction } from '../../shared/wire/watch.ts';
import { refusal, type Answer } from '../clusters/recording/answer.ts';
import type { Connection, PersonId } from '../clusters/seats/audience.ts';
import type { Classroom } from './classroom.ts';
import type { Part } from './acts/seated-cluster.ts';

/** What an instructor does to people of the cluster that their console looks at. Throws StoreError. */
export async function actOnPeople(
  classroom: Classroom,
  console: Connection,
  action: PeopleAction,
): Promise<Answer<object>> {
  const { people, present } = classroom;
  if (action.kind === 'names') {
    await people.show({ namesShown: action.shown });
    for (const { bulletin } of present.parts) bulletin.peopleChanged();
    return { ok: true };
  }
  if (action.kind === 'admit') {
    await people.admit();
    for (const { bulletin } of present.parts) bulletin.peopleChanged();
    return { ok: true };
  }
  const part = classroom.partAt(console);
  if (action.kind === 'address') {
    const { joinUrls } = part.bulletin;
    if (!joinUrls.includes(action.url))
      return refusal(
        'refused',
        `url: students do not reach this server at ${action.url}, but at ${joinUrls.join(', ')}`,
      );
    await people.show({ joinUrl: action.url });
    for (const { bulletin } of present.parts) bulletin.peopleChanged();
    return { ok: true };
  }
  const { node, person = people.at(part.cluster.id, node)[0] } = action;
  if (person === undefined || people.placeOf(person)?.node !== node)
    return refusal('refused', `node: no student sits at ${node}`);
  const answer = await actOnSomebody(part, person, action);
  part.bulletin.sendNews();
  return answer;
}

async function actOnSomebody(
  { roll }: Part,
  person: PersonId,
  action: Exclude<PeopleAction, { kind: 'names' | 'admit' | 'address' }>,
): Promise<Answer<object>> {
  switch (action.kind) {
    case 'rename': {
      const renamed = await roll.rename(person, action.name);
      return renamed.ok ? { ok: true } : renamed;
    }
    case 'remove':
      return roll.vacate(person, false, 'removed');
    case 'block':
      return roll.vacate(person, true, 'blocked');
    default:
      return unreachable(action);
  }
}
