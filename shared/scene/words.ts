import { outcomeName } from '../describe/outcomes/outcome-text.ts';

const plural = (count: number, noun: string): string => `${count} ${noun}${count === 1 ? '' : 's'}`;

export const sceneWords = {
  group: (name: string): string => (name.length === 1 ? `Group ${name}` : name),
  mixed: 'in various states',
  unplaced: (count: number): string => `${plural(count, 'more node')} in other partitions`,
  shownNodes: (shown: number, all: number): string => `Showing ${shown} of ${all} nodes`,
  nodes: (count: number): string => plural(count, 'node'),
  status: { crashed: 'crashed', frozen: 'frozen', spare: 'spare' },
  restarted: 'restarted',
  noLeader: 'has no leader',
  deposed: 'thinks it leads',
  stopped: (role: string): string => `stopped ${role}`,
  replicaOf: (node: string): string => `replica of ${node}`,
  empty: 'empty',
  keptFor: (owners: readonly string[]): string =>
    `for ${owners.length > 2 ? plural(owners.length, 'node') : owners.join(', ')}`,
  moreItems: (count: number): string => `+${count} more`,
  total: (sum: number): string => `total ${sum}`,
  was: (sum: number, opening: number): string => `total ${sum}, not ${opening}`,
  totalWas: (sum: number, opening: number): string => `total ${sum}, was ${opening}`,
  confirmed: (key: string, sum: number): string => `${key}: ${sum} confirmed`,
  sold: (key: string, sold: number, stock: number | null): string =>
    `${key}: ${sold}${stock === null ? '' : ` of ${stock}`} sold`,

  seats: {
    free: 'free',
    wanted: (seat: string): string => `${seat} wanted`,
    sold: (seat: string): string => `sold\u00a0${seat}`,
    taken: (seat: string): string => `said\u00a0${seat} is taken`,
    more: (seats: number): string => `and ${seats} more`,
    differs: (seats: readonly string[]): string => `differs: ${seats.join(', ')}`,
    refused: (seat: string): string => `refused\u00a0${seat}`,
    unknown: (seat: string): string => `${seat}\u00a0${outcomeName('unknown')}`,
    double: (seat: string): string => `${seat}\u00a0×2`,
    soldTwice: (seat: string): string => `sold\u00a0${seat}, which was sold twice`,
    noneTwice: 'No seat was sold twice',
    twice: (seats: readonly string[]): string => `Sold twice: ${seats.join(', ')}`,
    waited: (customers: number, helped: number): string =>
      `Waiting delayed ${plural(customers, 'customer')} and brought ${helped === 0 ? 'no new answers' : `new answers for ${helped}`}`,
    disputed: (seats: readonly string[]): string => `The copies disagree about who has ${seats.join(', ')}`,
    sameChoice: 'To agree, all nodes must pick the same customer',
    loses: (customer: string, seat: string): string => `${customer} loses ${seat}`,
    settled: (seats: readonly string[]): string => `All copies agree on who keeps ${seats.join(', ')}`,
  },
  link: {
    cut: 'partition',
    oneWay: 'one\u2011way partition',
    clientsOnly: 'clients blocked',
    replicasOnly: 'copies cannot sync',
    connected: 'connected',
    single: 'link down',
    plannedSingle: 'link fails next',
    plannedCut: 'partition next',
    plannedCutAndHeal: 'partition, then heal',
    plannedHeal: 'heals next',
    healed: 'healed',
    loss: (share: number): string => `${percent(share)} lost`,
    everyLink: (quality: string): string => `Every link: ${quality}`,
  },
  planned: {
    crash: 'will crash',
    restart: 'will restart',
    pause: 'will freeze',
    resume: 'will wake up',
    clock: (by: number): string => `clock goes ${duration(Math.abs(by))} ${by < 0 ? 'back' : 'ahead'}`,
    afterHeal: 'after the heal',
  },
  request: {
    writeTo: (key: string, value: string): string => `Write ${key} = ${value}`,
    after: (outcome: string, took: number): string => `${outcome} after ${duration(took)}`,
    got: 'got',
    stale: 'stale read',
    neverWritten: 'never written',
    lost: 'write lost',
    overwritten: 'overwritten',
    replaced: (outcome: string): string => `${outcome}, now replaced`,
    missing: (item: string): string => `missing: ${item}`,
    resurrected: (item: string): string => `back again: ${item}`,
  },
  quorum: {
    majorityRule: (need: number, of: number): string => `A write needs a majority: ${need} of ${of} nodes`,
    majority: (need: number, of: number): string => `A majority is ${need} of ${of} nodes`,
    rule: (copies: number, write: number | null, read: number | null): string =>
      [
        `N = ${plural(copies, 'replica')}`,
        ...(write === null ? [] : [`a write needs W = ${write}`]),
        ...(read === null ? [] : [`a read needs R = ${read}`]),
      ].join(' · '),
    side: (have: number, of: number, isMajority: boolean): string =>
      `${have} of ${of}: ${isMajority ? 'majority' : 'no majority'}`,
    leaderOutOfReach: 'cannot reach the leader',
    memberOutOfReach: (member: string): string => `member ${member} cannot reach the leader`,
    request: (have: number, need: number): string => `has\u00a0${have}, needs\u00a0${need}`,
    waitedFor: (need: number, of: number): string => `waited for ${need}\u00a0of\u00a0${of}`,
    withStandIns: (home: number, standIns: number): string =>
      `${home}\u00a0home + ${plural(standIns, 'stand\u2011in').replace(' ', '\u00a0')}`,
  },
  clocks: {
    older: 'older',
    reading: (time: string): string => `clock ${time}`,
    skew: (offset: number): string => `${duration(Math.abs(offset))} ${offset < 0 ? 'slow' : 'fast'}`,
    stamp: (time: string): string => `at ${time}`,
    winner: (winner: string, loser: string): string => `The highest timestamp wins: ${winner} beats ${loser}`,
    stamped: (value: string, time: string): string => `${value} (${time})`,
  },
  siblings: {
    conflict: (count: number): string => `${count} conflicting versions, kept side by side`,
    clocks: (key: string | null): string => (key === null ? 'Writes seen from' : `${key}: writes seen from`),
    concurrent: 'concurrent',
    outdated: 'outdated',
    replaced: 'replaced',
    merged: (versions: readonly string[], result: string): string =>
      `${versions.map((version) => `[${version}]`).join(' + ')} became [${result}]`,
  },
  lease: {
    service: 'Lock service',
    resource: 'Storage',
    belief: '“I hold the lock”',
    holder: (node: string): string => `holder: ${node.replaceAll(' ', '\u00a0')}`,
    free: 'lock is free',
    left: (time: number): string => `lease: ${Math.ceil(time / 1000)} s left`,
    expired: 'lease expired',
    token: (token: number): string => `token ${token}`,
    highestToken: (token: number): string => `rejects tokens below\u00a0${token}`,
    lowestToken: (token: number): string => `token ≥ ${token}`,
    checksTokens: 'checks tokens',
    rivals: (count: number): string => `${count} clients believe they hold the lock`,
  },
  locks: {
    locked: 'locked',
    prepared: 'voted yes',
    votes: (have: number, of: number): string => `${have} of ${of} votes`,
    undecided: 'no decision',
    committed: 'decided: commit',
    blocked: 'account is locked',
    inDoubt: 'Prepared nodes keep their locks until they learn the decision',
  },
  accounts: {
    pays: (payer: string, payee: string, amount: string): string => `${payer} pays ${payee} ${amount}`,
    votedNo: (nodes: readonly string[]): string => `${nodes.join(' and ')} voted\u00a0no`,
    allYes: 'all voted yes',
    abortedAnyway: 'aborted despite all yes votes',
    overdrawn: 'overdrawn',
    total: (sum: number): string => `Total ${sum}: correct`,
    wrongTotal: (sum: number, opening: number): string => `Total ${sum}, should be ${opening}`,
    unsettled: 'A locked account waits for the coordinator’s decision',
    waited: 'waited',
    guessed: (option: string): string => `guessed ${option}`,
    decided: (option: string): string => `its transfer: ${option === 'commit' ? 'committed' : 'aborted'}`,
    totalOfAll: (sum: number, opening: number): string =>
      `All accounts: ${sum}, ${sum === opening ? 'correct' : `not ${opening}`}`,
  },
  votes: {
    candidate: 'candidate',
    silence: (time: number): string => `timer: ${duration(time)}`,
    itself: 'itself',
    votedFor: (name: string): string => `voted for ${name}`,
    denied: (name: string): string => `denied ${name}`,
    ballot: (name: string): string => `voted ${name}`,
    declined: 'chose not to lead',
    tooLate: 'too late to lead',
    noLeader: 'No leader',
    leaders: (names: readonly string[], term: number): string =>
      `${names.join(' and ')} ${names.length === 1 ? 'leads' : 'both lead'} term ${term}`,
  },
  replies: {
    requestLost: 'request lost',
    replyLost: 'arrived, reply lost',
    tookEffect: 'took effect',
    confirmed: (ok: number, sent: number): string =>
      `The client saw ${ok} of ${plural(sent, 'update')} succeed`,
    stored: (key: string, value: string): string => `Stored: ${key} = ${value}`,
  },
  latency: {
    silent: (time: number, limit: number): string =>
      time >= limit
        ? `silent for over ${duration(limit)}`
        : `silent ${duration(time)} of\u00a0${duration(limit).replace(' ', '\u00a0')}`,
    ofTimeout: (time: number, timeout: number): string =>
      time >= timeout
        ? `over ${duration(timeout)}`
        : `${duration(time)} of\u00a0${duration(timeout).replace(' ', '\u00a0')}`,
  },
  availability: {
    running: (up: number, all: number): string => `${up} of ${plural(all, 'node')} running`,
    node: (share: number): string => `${percent(share)} OK`,
    overall: (ok: number, all: number): string =>
      `${percent(ok / all)} OK (${ok} of ${plural(all, 'request')})`,
    none: 'No requests yet',
    notCounted: 'not counted',
    target: (share: number): string => `Target: ${percent(share)}`,
    met: (share: number): string => `Target of ${percent(share)} met`,
    missed: (share: number): string => `Below the target of ${percent(share)}`,
  },
};

export function duration(milliseconds: number): string {
  if (milliseconds < 1000) return `${milliseconds} ms`;
  return `${milliseconds < 10_000 ? Math.round(milliseconds / 100) / 10 : Math.round(milliseconds / 1000)} s`;
}

/** Virtual time as a time of day, for a run that starts at noon. */
export function timeOfDay(milliseconds: number): string {
  const day = 86_400;
  const seconds = (((Math.floor(milliseconds / 1000) + day / 2) % day) + day) % day;
  const parts = [Math.floor(seconds / 3600), Math.floor(seconds / 60) % 60, seconds % 60];
  return parts.map((part) => String(part).padStart(2, '0')).join(':');
}

/** Rounds down, so that a share just below a target never reads as the target. */
function percent(share: number): string {
  return `${Math.floor(share * 1000 + 1e-9) / 10}%`;
}
