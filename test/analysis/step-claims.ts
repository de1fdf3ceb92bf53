import { stepTextsOf } from '#client/src/features/slow-motion/step-text.ts';

/* What a slow motion's steps claim, each with whether the raw run bears it out. It uses none of the analysis's code. */

export const SAMPLE_MS = 50;
/** A heartbeat's effect on a copy is drawn up to this late. */
export const LAG_MS = 450;
/** A step shows how a write spreads for this long around its answer. */
const SPREAD_MS = 1500;

export const between = (items, from, until) =>
  items.filter(({ at }) => at >= from && at <= (until ?? Infinity));

const valuesOn = ({ copies }, node, key) => copies[node][key]?.values ?? [];
const wasStopped = ({ kind }) => kind === 'waits' || kind === 'lost';

/** The phrases that the faults in force call for, by kind, worked out from the round's commands. */
function expectedFaults({ header: { groups }, entries, healAt }, at: number): [string, RegExp][] {
  const given = between(entries, 0, at).map(({ command }) => command);
  // The heal leaves slow links as they are.
  const commands = given.filter(({ kind }) => at < healAt || kind === 'link');
  const ofKind = (kind) => commands.filter((command) => command.kind === kind);
  const isolated = ofKind('isolate').map(({ node }) => node);
  const isIn = (side, name) => side.group === name || side.nodes?.includes(groups[name][0]);
  const covers = ({ from, to, oneWay }, a, b) =>
    (isIn(from, a) && isIn(to, b)) || (!oneWay && isIn(from, b) && isIn(to, a));
  const isCut = (a, b) => ofKind('cut').some((cut) => cut.flap === undefined && covers(cut, a, b));
  const names = Object.keys(groups).filter((name) => groups[name].some((node) => !isolated.includes(node)));
  const phrases: string[][] = [
    ...isolated
      .filter((node) => !Object.values(groups).some((nodes) => String(nodes) === node))
      .map((node) => ['isolated', `${node}[^.]* cut off from all`]),
    ...ofKind('crash').map(({ node }) => ['crashed', `${node} is down`]),
  ];
  for (const [index, a] of names.entries())
    for (const b of names.slice(index + 1)) {
      if (isCut(a, b) && isCut(b, a)) {
        phrases.push(['cut', `cut between ${a} and ${b}|${a}–${b}[^.]* are cut`]);
        continue;
      }
      if (isCut(a, b)) phrases.push(['one-way', `from ${a} to ${b} is cut one way`]);
      if (isCut(b, a)) phrases.push(['one-way', `from ${b} to ${a} is cut one way`]);
      if (ofKind('cut').some((cut) => cut.flap !== undefined && covers(cut, a, b)))
        phrases.push(['flapping', `${a}–${b}[^.]* going down and up`]);
      if (ofKind('link').some((link) => covers(link, a, b))) phrases.push(['slow', `${a}–${b}[^.]* slow`]);
    }
  return phrases.map(([kind, phrase]) => [kind, new RegExp(phrase)]);
}

function networkClaims({ step, words, wordsSoFar, journey, round, raw, seen }) {
  const expected = expectedFaults(round, step.at);
  for (const [kind] of expected) seen.add(kind);
  const storing = /is stored on ([^.]*)\./.exec(words)?.[1].match(/n\d+/g) ?? [];
  const near = between(raw.moments, step.at - LAG_MS - SAMPLE_MS, step.at + SAMPLE_MS);
  return {
    'every fault is named': expected.every(([, phrase]) => phrase.test(wordsSoFar)),
    'the nodes that store the key have a value': storing.every((node) =>
      near.some((moment) => valuesOn(moment, node, journey.requests.own.key).length > 0),
    ),
  };
}

function requestClaims({ step: { event, at, hops }, journey, raw, seen }) {
  const request = journey.requests[event.of ?? 'own'];
  const isAbout = ({ key }) => key === null || key === request.key || key === request.to;
  const until = (request.returned ?? Infinity) + SPREAD_MS;
  const sent = raw.messages.filter(
    (one) => isAbout(one) && one.at >= request.invoked - LAG_MS && one.sentAt <= until,
  );
  const along = ({ from, to }) => sent.filter((one) => one.from === from && one.to === to);
  const { detour, stalled } = event;
  const { rule } = event.reason;
  const isCountingReads = event.isAnswered === false && rule?.step === 'read' && rule.key === undefined;
  const isCountingVotes = rule?.step === 'hold' && rule.measure === 'answered';
  const answers = hops.filter(
    ({ to, kind, isStopped }) => to === rule?.node && kind === 'answer' && !isStopped,
  );
  if (detour !== undefined) seen.add(detour.silent === detour.next ? 'retry' : 'detour');
  if (stalled !== undefined) seen.add('stalled');
  return {
    'an answer is shown once it has come': event.isAnswered === false || at >= request.returned,
    'no more answers are drawn than are counted':
      !(isCountingReads || isCountingVotes) || answers.length <= rule.have,
    'each arrow is a message about its key': hops.every((hop) => along(hop).length > 0),
    'that connection was stalled':
      stalled === undefined || along(stalled).some(({ kind }) => kind === 'waits'),
    'it got past a silent node':
      detour === undefined ||
      (sent.some((one) => one.to === detour.silent && wasStopped(one)) &&
        sent.some(({ kind, to }) => kind === 'delivered' && to === detour.next)),
  };
}

function hintClaims({ step: { event, at }, journey, raw, seen }) {
  const { key, value, invoked } = journey.requests[event.of];
  seen.add('hints');
  const hasHint = (node) =>
    between(raw.moments, invoked, at + SAMPLE_MS).some(({ hints }) =>
      hints[node].some((hint) => hint.key === key && hint.values.includes(value)),
    );
  return { 'those nodes kept such a hint': event.holders.every(hasHint) };
}

function recoveryClaims({ step, words, journey, round, raw, seen }) {
  const { updated, transfer, isRepair, afterMs } = step.event;
  if (updated.length === 0) return {};
  const { key, to = key, invoked } = journey.requests.own;
  const since = isRepair ? round.healAt : invoked;
  const moments = between((raw.unique ?? raw).moments, since - LAG_MS - SAMPLE_MS, step.at + SAMPLE_MS);
  const contentOf = (moment, node) => [key, to].map((one) => valuesOn(moment, node, one)).join(' ');
  const changesOn = (node) =>
    moments.filter((moment, i) => i > 0 && contentOf(moment, node) !== contentOf(moments[i - 1], node));
  const drawn = Object.values(step.nodes).filter(({ copy }) => copy !== undefined);
  const differ = new Set(drawn.map(({ copy }) => String(journey.versions[copy].values))).size > 1;
  const seconds = afterMs < SPREAD_MS ? 0 : Math.round(afterMs / 1000);
  const isWhenTold = ({ at }) => Math.abs(at - since - 1000 * seconds) <= SPREAD_MS + LAG_MS;
  if (transfer === 'catch-up') seen.add(seconds > 0 ? 'late catch-up' : 'catch-up');
  if (differ) seen.add('copies still differ');
  return {
    'the copies that it names have changed': updated.every((node) => changesOn(node).length > 0),
    'copies that differ are said to': !differ || words.includes('still differ'),
    'the copies changed as late as `afterMs` says': !isRepair || updated.flatMap(changesOn).some(isWhenTold),
  };
}

function fateClaims({ step: { event, at }, journey, raw, seen }) {
  const { own } = journey.requests;
  const { kind, by, holders = event.ending.overwrittenOn ?? [] } = event.ending;
  const shows = (moment, node) => valuesOn(moment, node, own.key).includes(own.value);
  const since = between(raw.moments, own.invoked, at + SAMPLE_MS);
  const isRepeated = raw.world.operations.some(
    (one) => one.id !== own.id && one.key === own.key && one.value === own.value && one.class !== 'fail',
  );
  const wasRolledBack = (node) => between(raw.rollbacks, own.invoked, at).some((one) => one.node === node);
  const wasOverwritten = (node) =>
    since
      .slice(since.findIndex((moment) => shows(moment, node)))
      .some((moment) => valuesOn(moment, node, own.key).some((value) => value !== own.value));
  const wasShown = since.some((moment) => raw.world.nodes.some((node) => shows(moment, node)));
  if (holders.length > 0) seen.add(kind === 'lost' ? 'overwritten and lost' : `undone by ${by}`);
  return {
    'no copy ever had it': kind !== 'never-stored' || isRepeated || !wasShown,
    'those nodes stored it': holders.every((node) => since.some((moment) => shows(moment, node))),
    'it was rolled back there': by !== 'rollback' || holders.every(wasRolledBack),
    'it was overwritten there': by === 'rollback' || isRepeated || holders.every(wasOverwritten),
  };
}

/** Whether the copies that are drawn with the followed write are those that have it. */
function identityClaims({ step: { at, nodes }, journey, raw: { unique }, seen }) {
  const { own } = journey.requests;
  // CouchDB merges equal edits, so unique values give it other conflicts.
  if (unique === null || own.kind !== 'write' || journey.system === 'couchdb') return {};
  const near = between(unique.moments, at - LAG_MS - SAMPLE_MS, at + SAMPLE_MS);
  const drawn = Object.keys(nodes).filter((node) => nodes[node].copy !== undefined);
  const has = (moment, node) => valuesOn(moment, node, own.key).includes(unique.values.get(own.id));
  const [holders, others] = [true, undefined].map((mark) =>
    drawn.filter((node) => nodes[node].hasWrite === mark),
  );
  if (others.some((node) => journey.versions[nodes[node].copy].values.includes(own.value)))
    seen.add('an equal value from another write');
  return {
    'the copies drawn with the write have it': holders.every((node) => near.some((one) => has(one, node))),
    'the copies drawn with other writes lack it': others.every((node) => near.some((one) => !has(one, node))),
  };
}

const CLAIMS_BY_KIND = {
  start: networkClaims,
  fault: networkClaims,
  request: requestClaims,
  answer: requestClaims,
  hints: hintClaims,
  recovery: recoveryClaims,
  ending: fateClaims,
};

/** `seen` collects the kinds of thing that were checked. */
export function stepClaims(journey, round, raw, seen: Set<string>): Record<string, boolean>[] {
  const texts = stepTextsOf(journey).map(({ text, detail }) => `${text} ${detail}`);
  return journey.steps.map((step, index) => {
    const wordsSoFar = texts.slice(0, index + 1).join(' ');
    const context = { step, words: texts[index], wordsSoFar, journey, round, raw, seen };
    return { ...CLAIMS_BY_KIND[step.event.kind]?.(context), ...identityClaims(context) };
  });
}
