import { defineMessages } from '#shared/text/define-messages.ts';

/** A reason: `own` for one student, and the rest for the rule that decided. */
export const t = defineMessages({
  why: 'Why?',
  'own.down': 'Your node was down.',
  'own.hasLed': 'Your node had been the leader.',
  'own.votes':
    'Your node reached only {here, number} of {of, number} {areAllNodes, select, true {nodes} other {voting nodes}}. Without a majority of {needed, number}, nothing could be confirmed there.',
  'own.serverVotes':
    'Your request went to <name>{server}</name>, which reached only {here, number} of {of, number} {areAllNodes, select, true {nodes} other {voting nodes}}. Without a majority of {needed, number}, nothing could be confirmed there.',
  'own.no-majority': 'Your node could not reach a majority of the replicas that it needed.',
  'own.ignored-votes':
    'Your node reached {here, number} of {of, number} nodes, but not the leader, <name>{leader}</name>. Those that still heard the leader ignored its calls for votes.',
  'own.leaderOutOfReach': 'Your node had no route to the leader, <name>{leader}</name>.',
  'own.no-route-to-leader': 'Your node could not reach any leader.',
  'own.no-route-to-owner': 'Your node could not reach a working owner of some of the data.',
  'own.too-few-replicas': 'Too few replicas were within reach to serve every request at your node.',
  'own.ownerOutOfReach':
    'Your request had to go to <name>{server}</name>, which was in charge of the key and out of reach.',
  'own.replicas':
    'Your request reached {here, number} of the key’s {of, number} replicas, and was held up by the others.',
  'own.old-leader':
    'Your request went to the old leader, <name>{leader}</name>, although <name>{server}</name> had taken over.',
  'own.leader-not-found':
    'Your request was not passed on to the leader, <name>{leader}</name>, although that was within reach.',
  'own.uncovered-slots': 'The cluster refused every request while some keys had no working master.',
  'own.other-replica':
    'Your request was sent to <name>{server}</name>, which was out of reach, although another replica was not.',
  'own.unreachable-server': 'Your request needed <name>{server}</name>, which was out of reach.',
  'own.delayed': 'The messages that your request needed were slow.',
  'own.unexplained': 'Your request got no answer in time, or an error. None of its messages was stopped.',
  'own.vanished': 'The copies that had your write were lost.',
  'own.contradicted': 'No single copy could have given both your answer and those of others.',
  'own.stand-in': 'Nodes within reach stored your write, with a hint for each replica that was not.',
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
    'Your node was the leader. It reached {here, number} of {of, number} {areAllNodes, select, true {nodes} other {voting nodes}}, a majority, so it could confirm writes.',
  'own.led': 'Your node was a leader, and confirmed writes itself.',
  'own.followed': 'Your node could still reach a leader, <name>{leader}</name>, which confirmed writes.',
  'own.own-node': 'In the end, your own node answered.',
  'own.reached': 'Your node could still reach the nodes that it needed.',
  'own.crashes': 'Crashes caused this, not a cut.',
  'own.slowLinks': 'Slow or lossy links caused this, not a cut.',
  'own.unsettled': 'The copies have not yet agreed on one version.',

  'count.write': '<name>{node}</name> needs {needed, number} of the key’s {of, number} replicas to store it.',
  'count.read': '<name>{node}</name> needs answers from {needed, number} of the key’s {of, number} replicas.',
  'count.primaries':
    '<name>{node}</name> needs {needed, number} of the key’s {of, number} primary replicas. Fallbacks do not count.',
  'count.paxos':
    '<name>{node}</name> needs {needed, number} of the key’s {of, number} replicas to agree in Paxos.',
  'count.backups':
    '<name>{node}</name> needs {needed, number} of {of, plural, one {# replica} other {# replicas}} to confirm it.',
  'count.commit':
    'The leader, <name>{node}</name>, needs {needed, number} of {of, number} replicas to store it, itself included.',
  'count.confirm-leader':
    'The leader, <name>{node}</name>, answers only if {needed, number} of {of, number} replicas still follow it, itself included.',
  'count.majority':
    '<name>{node}</name> needs a leader, and a leader needs {needed, number} of {of, number} replicas.',
  'count.masters':
    '<name>{node}</name> refuses every request unless it reaches {needed, number} of the {of, number} masters.',
  'count.prepare':
    '<name>{node}</name> asks {of, plural, one {the one participant} other {# participants}} to prepare, and commits only if all vote yes.',
  'count.hold':
    '<name>{node}</name> asks all {of, number} nodes to hold the seat, and needs {needed, number} to agree.',
  'tally.enough': 'At least that many answered.',
  'tally.enoughYes': 'At least that many agreed.',
  'tally.committed': 'At least that many have it in their logs.',
  'tally.answered': '{have, plural, =0 {None} other {Only #}} answered.',
  'tally.agreed': '{have, plural, =0 {None} other {Only #}} agreed in time.',
  'tally.stored':
    '{stored, number} got it, but {have, plural, =0 {no answer} one {only # answer} other {only # answers}} came back.',
  'tally.yes': '{have, plural, =0 {No yes} one {# yes} other {# yeses}} came in.',
  'tally.reachable': '{have, plural, =0 {None was} one {Only # was} other {Only # were}} within reach.',
  'state.down': '<name>{node}</name> is down.',
  'state.in-doubt':
    '<name>{node}</name> has voted yes on another transaction, and is in doubt. It holds the lock until it learns the outcome.',
  'state.voted-no':
    '<name>{node}</name> votes no, because the account has too little. One no aborts the transaction.',
  'state.sold': '<name>{node}</name> finds that the seat is already sold.',
  'state.conflict': 'It conflicts with another write of the key, and is rejected.',
  'state.invalid': 'The system does not allow these options for this request, whatever the network does.',
  'state.read-only': '<name>{node}</name> has lost its quorum, and only serves reads until it rejoins one.',
  'state.uncovered-slots':
    '<name>{node}</name> refuses every request while it believes that some keys have no working master.',
  'state.presumed-minority':
    '<name>{node}</name> has just started or been out of touch with most masters, and refuses every request for a while.',
  'state.out-of-touch':
    '<name>{node}</name> needs the leader, but has lost touch with it and not yet rejoined.',
  'state.reconnecting':
    'The client on <name>{node}</name> is still reconnecting. It tries one server after another, even those out of reach.',
  'state.misrouted':
    'It needs the leader, but is sent to <name>{node}</name>, which does not lead and is out of reach.',
  'state.not-located':
    'Only the server of the key’s region can serve it, and <name>{node}</name> has not found one.',
  'state.unassigned':
    'The key’s region is not open on any server. <name>{node}</name> must wait until the master has assigned it.',
  'state.replicas-differ':
    'Enough replicas have answered, but they differ, so <name>{node}</name> waits for more answers.',
  'state.too-few-up':
    '<name>{node}</name> needs {needed, plural, one {# replica} other {# replicas}}. It believes that fewer are up, so it refuses without trying.',
  'state.too-few-members':
    'It asks for {needed, number} copies, but the cluster has fewer nodes that store data. The error does not undo the write.',
  'state.timed-out':
    '<name>{node}</name> needs {needed, plural, one {# replica} other {# replicas}} to finish it, and they did not do so in time.',
  'role.own-copy': '<name>{node}</name> answers from its own copy, without asking another replica.',
  'role.committed-copy':
    '<name>{node}</name> answers with the newest value that it knows a majority to have.',
  'role.first-copy':
    '<name>{node}</name> confirms a write as soon as its own copy has it, without waiting for any other node.',
  'role.outbox':
    '<name>{node}</name> confirms a write at once, and keeps it in its outbox until the other nodes have it.',
  'role.any-node': 'At the level ANY, one replica is enough, or even a hint on <name>{node}</name>.',
  'role.unopposed':
    '<name>{node}</name> asks all nodes to hold the seat, and sells it unless they object. Silence does not count as an objection.',
  'role.only-copy': '<name>{node}</name> has the key’s only copy.',
  'role.leader': 'It must go through the leader, <name>{node}</name>.',
  'role.leaseholder': 'The leader, <name>{node}</name>, answers from its own copy while it holds its lease.',
  'role.session':
    'Connecting a client’s session involves the leader. The read itself comes from the copy on <name>{node}</name>.',
  'role.master':
    '{isSecondKey, select, true {That other key’s} other {The key’s}} master, <name>{node}</name>, serves it alone, without waiting for a replica.',
  'role.masterNeeded': 'It must go to the key’s master, <name>{node}</name>.',
  'role.coordinator': 'It is handed to <name>{node}</name>, which must coordinate it.',
  'role.region-server': 'Only <name>{node}</name> serves the key’s region.',
  'role.logging-server':
    'Only <name>{node}</name> serves the key’s region. It confirms a write once the copies of its write-ahead log have it.',
  'role.log-writer': 'The region server must first copy it to its write-ahead log on <name>{node}</name>.',
  'role.zookeeper': 'It must first ask ZooKeeper, on <name>{node}</name>, where the key’s region is.',
  'role.resource': 'Only the resource, on <name>{node}</name>, stores the data.',
  'role.lock-service': 'Only the lock service, on <name>{node}</name>, grants and releases locks.',
  'role.replicaNeeded': 'One replica can answer it alone, and it is sent to <name>{node}</name>.',
  'role.replicating':
    'The leader, <name>{node}</name>, has it, and must hear from enough replicas before it answers.',
  secondKey: 'After the debit comes the credit to a second key, “<name>{key}</name>”.',
  'role.vacant': 'It must go through a leader, and has not found one.',
  'stopped.request': 'The message to <name>{node}</name> did not get through.',
  'stopped.reply': '<name>{node}</name> got it, but its answer did not get through.',
});
