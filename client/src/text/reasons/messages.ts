import { defineMessages } from '#shared/text/define-messages.ts';

/** A reason: `own` for one student, and the rest for the rule that decided. */
export const t = defineMessages({
  why: 'Why?',
  'own.some': 'For some of your requests:',
  'own.others': 'For others:',
  'own.unchecked': 'Nothing guarantees that such an answer is up to date.',
  'own.down': 'Your node was down.',
  'own.hasLed': 'Your node had been the leader.',
  'own.votes':
    'Your node reached only {here, number} of {of, number} {voters, select, nodes {nodes} hubs {hubs} other {voting nodes}}. Without a majority of {needed, number}, nothing could be confirmed there.',
  'own.serverVotes':
    'Your request went to <name>{server}</name>, which reached only {here, number} of {of, number} {voters, select, nodes {nodes} hubs {hubs} other {voting nodes}}. Without a majority of {needed, number}, nothing could be confirmed there.',
  'own.no-majority': 'Your node could not reach a majority of the nodes that it needed.',
  'own.ignored-votes':
    'Your node had links to {here, number} of {of, number} nodes, but not to the leader, <name>{leader}</name>. Those that still heard the leader ignored your node’s calls for votes, so too few answered.',
  'own.leaderOutOfReach': 'Your node had no route to the leader, <name>{leader}</name>.',
  'own.no-route-to-leader': 'Your node could not reach any leader.',
  'own.no-route-to-owner': 'Your node could not reach a working owner of some of the data.',
  'own.too-few-replicas': 'Too few of the key’s nodes were within reach to serve all your requests.',
  'own.ownerOutOfReach':
    'Your request had to go to <name>{server}</name>, which was in charge of the key and out of reach.',
  'own.replicas':
    'Your request reached {here, number} of the key’s {of, number} nodes, and was held up by the others.',
  'own.old-leader':
    'Your request went to the old leader, <name>{leader}</name>, although <name>{server}</name> had taken over.',
  'own.leader-not-found':
    'Your request was not passed on to the leader, <name>{leader}</name>, although that was within reach.',
  'own.uncovered-slots': 'The cluster refused every request while some keys had no working master.',
  'own.other-replica':
    'Your request was sent to <name>{server}</name>, which was out of reach, although another node could have answered.',
  'own.unreachable-server': 'Your request needed <name>{server}</name>, which was out of reach.',
  'own.delayed': 'The messages that your request needed were slow.',
  'own.unexplained': 'Your request was not served. None of its messages was stopped.',
  'own.vanished': 'The copies that had your write were lost.',
  'own.contradicted': 'No single copy could have given both your answer and those of others.',
  'own.stand-in': 'Nodes within reach kept your write, to deliver it to the others later.',
  'own.untouched': 'Your requests met no fault.',
  'own.electing': 'Your node had to wait until a new leader was elected.',
  'own.interrupted': 'Messages that your request needed were lost or held up.',
  'own.deposed':
    'Your node was the leader, but it was deposed. Other nodes lost contact with it and followed another leader, which did not have your writes. They were rolled back.',
  'own.deposed-leader':
    'Your leader, <name>{leader}</name>, was deposed. Other nodes lost contact with it and followed another leader, which did not have your writes. They were rolled back.',
  'own.alone': 'Your node answered without asking anybody.',
  'own.overwritten': 'When the copies met, a version without your write won.',
  'own.conflict': 'Two writes had not seen each other, so neither could replace the other.',
  'own.stale': 'The answer came from a copy that newer writes had not reached.',
  'own.anyway': 'What went wrong for you also happens without cuts and crashes.',
  'own.ledMajority':
    'Your node was the leader. It reached {here, number} of {of, number} {voters, select, nodes {nodes} hubs {hubs} other {voting nodes}}, a majority, so it could confirm writes.',
  'own.led': 'Your node was a leader, and confirmed writes itself.',
  'own.count.commit':
    'The leader at the time, <name>{node}</name>, confirmed writes once {needed, number} of {of, plural, one {# node} other {# nodes}} had them, itself included.',
  'own.count.confirm-leader':
    'The leader at the time, <name>{node}</name>, answered once it had heard from {needed, number} of {of, plural, one {# node} other {# nodes}}, itself included.',
  'own.followed': 'Your node could still reach a leader, <name>{leader}</name>, which confirmed writes.',
  'own.own-node': 'In the end, your own node answered.',
  'own.reached': 'Your node could still reach the nodes that it needed.',
  'own.crashes': 'Crashes caused this, not a cut.',
  'own.slowLinks': 'Slow or lossy links caused this, not a cut.',
  'own.unsettled': 'The copies have not yet agreed on one version.',

  'count.write':
    'A write needs confirmation from {needed, number} of the key’s {of, plural, one {# node} other {# nodes}}.',
  'count.read':
    'A read needs an answer from {needed, number} of the key’s {of, plural, one {# node} other {# nodes}}.',
  'count.readFirst':
    'The request starts with a read, which needs {needed, number} of the key’s {of, plural, one {# node} other {# nodes}}.',
  'count.primaries': 'The request needs {needed, number} of the key’s own “primary” nodes, not stand-ins.',
  'count.paxos':
    'The request uses Paxos, a vote in which {needed, number} of the key’s {of, plural, one {# node} other {# nodes}} must agree.',
  'count.backups':
    'A write needs confirmation from {needed, plural, one {# node} other {# nodes}} besides <name>{node}</name>.',
  'count.standby':
    'A write needs {needed, plural, one {# working node} other {# working nodes}} besides <name>{node}</name>.',
  'count.commit':
    'To confirm a write, the leader, <name>{node}</name>, needs {needed, number} of {of, plural, one {# node} other {# nodes}}, itself included.',
  'count.confirm-leader':
    'Before answering, the leader, <name>{node}</name>, must hear from {needed, number} of {of, plural, one {# node} other {# nodes}}, itself included.',
  'count.majority':
    'The request needs a leader, and a leader needs {needed, number} of {of, plural, one {# node} other {# nodes}}.',
  'count.masters':
    '<name>{node}</name> refuses the request unless it reaches {needed, number} of the {of, number} masters.',
  'count.prepare':
    'A transfer needs a yes from {of, plural, one {the node that stores} other {both nodes that store}} its accounts.',
  'count.hold':
    'To sell the seat, <name>{node}</name> needs a yes from {needed, number} of {of, plural, one {# node} other {# nodes}}.',
  'count.regions':
    'The database spans {of, number} regions, and the request needs answers from {needed, number} of them.',
  'count.any': 'The request needs {needed, plural, one {# node} other {# nodes}}.',
  option: 'The option “<name>{option}</name>” sets that number.',
  standIns: 'Other nodes stand in for those that do not answer.',
  'standIns.tooFew': 'Even with other nodes standing in, too few answer.',
  servedAnyway: 'Too few answer, but this database then carries on without them.',
  'tally.answered': '{have, plural, =0 {None} other {Only #}} answered.',
  'tally.agreed': '{have, plural, =0 {None} other {Only #}} agreed in time.',
  'tally.stored':
    '{stored, number} got the write, but {have, plural, =0 {no answer} one {only # answer} other {only # answers}} came back.',
  'tally.reachable': '{have, plural, =0 {None was} one {Only # was} other {Only # were}} within reach.',
  'state.down': '<name>{node}</name> is down.',
  'state.in-doubt':
    'Another transfer holds the lock on <name>{node}</name>, which is waiting for that transfer’s outcome.',
  'state.lock-held': '<name>{node}</name> holds the lock, and only one client can hold it at a time.',
  'state.lock-not-held': '<name>{node}</name> does not hold the lock, so there is nothing to release.',
  'state.stale-token':
    'The writer’s lock has expired, and <name>{node}</name> has already seen a newer holder’s token.',
  'state.voted-no':
    '<name>{node}</name> votes no, because the balance is too low. A single no cancels the transfer.',
  'state.sold': '<name>{node}</name> finds that the seat is already sold.',
  'state.conflict': 'The request is not served because writes to the same key conflict.',
  'state.condition-failed': 'The write has a condition, which the stored value does not meet.',
  'state.invalid': 'The database never allows these options for this kind of request.',
  'state.read-only': '<name>{node}</name> has lost touch with the majority, so it serves only reads.',
  'state.uncovered-slots':
    '<name>{node}</name> refuses every request while some keys seem to have no working master.',
  'state.presumed-minority':
    '<name>{node}</name> refuses requests for a while after starting or losing touch with most masters.',
  'state.out-of-touch': 'The request needs the leader, with which <name>{node}</name> has lost touch.',
  'state.reconnecting':
    'The client on <name>{node}</name> is still reconnecting, and tries one node after another.',
  'state.misrouted':
    'The request needs the leader, but goes to <name>{node}</name>, an unreachable follower.',
  'state.not-located': '<name>{node}</name> is still trying to look up which node is in charge of the key.',
  'state.unassigned': 'No node is in charge of the key until HBase’s master assigns one.',
  'state.replicas-differ': 'The answers differ, so <name>{node}</name> waits for more of them.',
  'state.catching-up':
    'The read waits until <name>{node}</name> has every write that this client has already seen.',
  'state.no-secondary': 'The read asks for a follower, and <name>{node}</name> cannot reach one.',
  'state.too-few-up': '<name>{node}</name> believes that too few are up, and refuses.',
  'state.too-few-members': 'The request asks for more confirmations than the key’s nodes can give.',
  'state.timed-out': 'Those nodes did not finish in time.',
  'role.own-copy': '<name>{node}</name> answers from its own copy, without asking another node.',
  'role.committed-copy':
    '<name>{node}</name> answers with the newest value that it knows a majority has stored.',
  'role.first-copy': '<name>{node}</name> confirms a write at once, without waiting for another node.',
  'role.outbox': '<name>{node}</name> confirms a write at once, and queues it for the other nodes.',
  'role.any-node':
    'At the level ANY, it is enough that <name>{node}</name> keeps the write for later delivery.',
  'role.unopposed':
    '<name>{node}</name> sells the seat unless another node objects. Silence is not an objection.',
  'role.only-copy': '<name>{node}</name> has the key’s only copy.',
  'role.leader': 'The request needs the leader, <name>{node}</name>.',
  'role.leaseholder':
    'The leader, <name>{node}</name>, answers alone during its lease, a period in which nobody may replace it.',
  'role.session':
    'Connecting the client needs the leader. Then <name>{node}</name> answers from its own copy.',
  'role.master': 'The key’s master, <name>{node}</name>, answers alone, without waiting for another node.',
  'role.masterNeeded': 'The request must go to the key’s master, <name>{node}</name>.',
  'role.coordinator':
    'The request is handed to <name>{node}</name>, which must collect the other nodes’ answers.',
  'role.region-server': 'Only <name>{node}</name> is in charge of the key.',
  'role.logging-server':
    'Only <name>{node}</name> is in charge of the key, and it backs up each write before confirming.',
  'role.log-writer': 'Before a write is confirmed, it must be backed up on <name>{node}</name>.',
  'role.zookeeper':
    'The client must first ask ZooKeeper, on <name>{node}</name>, where the directory of keys is.',
  'role.resource': 'Only <name>{node}</name> stores the data.',
  'role.lock-service': 'Only the lock service, on <name>{node}</name>, grants and releases locks.',
  'role.replicaNeeded': 'One node can answer the read alone, and the client asks <name>{node}</name>.',
  'role.replicating': 'The leader, <name>{node}</name>, waits for answers from other nodes.',
  'role.vacant': 'The request needs a leader, and has not found one.',
  secondKey: 'The transfer also needs the key “<name>{key}</name>”.',
  'stopped.request': 'The message to <name>{node}</name> does not get through.',
  'stopped.reply': 'The answer from <name>{node}</name> does not get through.',
});
