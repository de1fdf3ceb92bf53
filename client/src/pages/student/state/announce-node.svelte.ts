import { groupName, roleName } from '#client/src/text/names.ts';
import { t } from '../messages.ts';
import { outcomeSentence } from '../requests/outcome-sentence.ts';
import { noAnswerText, type SeenOperation } from '../node/reasons.ts';
import type { StudentState } from './student-state.svelte.ts';
import { announce } from '#client/src/ui/announce.svelte.ts';

/** A role that lasts less than this is part of an election and is not announced. Real milliseconds. */
const SETTLED_MS = 700;
/** Longer than the nodes behind one cut need to fall silent one after the other. Real milliseconds. */
const SILENCE_MS = 2000;

/**
 * Says once what a person who looks would see happen: outcomes, role, group, everybody held, the node down.
 * Called while a component is made; it ends with the component.
 */
export function announceNode(student: StudentState): void {
  const { seat } = student;
  const announced = {
    node: '',
    ended: new Set<string>(),
    role: '',
    up: true,
    paused: false,
    group: '',
    timePaused: false,
    silence: false,
  };
  let started = false;
  // In such a lesson the requests are customers', and the cards say who is silent.
  const isServing = $derived(
    student.turns.turn !== null && student.lesson.activity?.allowsFreePlay === false,
  );

  $effect(() => {
    if (seat.nodeView === null) return;
    const { id: node, operations } = seat.nodeView;
    const ended = operations.filter(({ returned }) => returned !== null);
    // Don't announce operations that ended before the student took this seat.
    const announcements = ended.filter(({ id }) => node === announced.node && !announced.ended.has(id));
    announced.node = node;
    announced.ended = new Set(ended.map(({ id }) => id));
    if (isServing) return;
    // In free play, bots, the teacher and other students send requests to this node too.
    const own = announcements.filter(
      (record) => student.lesson.activity !== null || seat.pendingRequests.sent.has(record),
    );
    for (const record of own.toReversed()) announce(outcomeText(record));
  });

  // Pictures come many times a second: only another text may begin the wait anew.
  const role = $derived.by(() => {
    const view = seat.nodeView?.view;
    if (view === undefined || student.isBeforeFirstRound) return null;
    const name = roleName(view.roleName ?? view.role);
    return view.term === null
      ? t('say.role', { role: name })
      : t('say.roleInTerm', { role: name, term: view.term });
  });
  $effect(() => {
    const text = role;
    if (text === null) return;
    if (!started) announced.role = text;
    started = true;
    const timer = setTimeout(() => {
      if (text === announced.role) return;
      announced.role = text;
      announce(text);
    }, SETTLED_MS);
    return () => clearTimeout(timer);
  });

  // A cut, as far as a node can notice one, and its end: each is said once, when all that fall silent have.
  const silence = $derived.by(() => {
    const silent = seat.nodeView?.peers.filter((peer) => peer.silent) ?? [];
    return silent.length === 0 || isServing
      ? null
      : noAnswerText(
          silent.map(({ id }) => id),
          seat.nodeView?.labels,
        );
  });
  $effect(() => {
    const text = silence;
    if ((text !== null) === announced.silence) return;
    const timer = setTimeout(() => {
      announced.silence = text !== null;
      announce(text ?? t('say.allAnswer'));
    }, SILENCE_MS);
    return () => clearTimeout(timer);
  });

  $effect(() => {
    const { up = true, paused = false } = seat.nodeView ?? {};
    if (up === announced.up && paused === announced.paused) return;
    announced.up = up;
    announced.paused = paused;
    announce(!up ? t('crashed') : paused ? t('frozen') : t('back'));
  });

  $effect(() => {
    const { group } = student;
    const { held: timePaused = false, ended = false } = seat.summary ?? {};
    if (timePaused !== announced.timePaused) {
      announced.timePaused = timePaused;
      if (timePaused) announce(t('say.paused'), 'assertive');
      else announce(t('released'));
    }
    if (group !== null && group !== announced.group) {
      announced.group = group;
      announce(t('say.group', { group: groupName(group) }));
    }
    if (ended) announce(t('ended'));
  });
}

function outcomeText(record: SeenOperation): string {
  return [outcomeSentence(record), record.reason, record.error].filter(Boolean).join(' ');
}
