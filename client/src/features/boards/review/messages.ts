import { defineMessages } from '../../../text/define-messages.ts';

/** Why a round ended as it did, on any board: `own` for one student, the rest for the class. */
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
  'own.reached': 'Your node could still reach the nodes that it needed.',
  'own.crashes': 'Crashes caused this, not a cut.',
  'group.down': 'Nodes were down in {groups}.',
  'group.no-majority': 'Nodes in {groups} reached no majority.',
  'group.no-route-to-leader': 'Nodes in {groups} had no route to the leader.',
  'group.no-route-to-owner': 'Some of the data was out of reach of {groups}.',
  'group.too-few-replicas': 'Too few replicas were within reach of {groups}.',
  'group.old-leader': 'Requests from {groups} still went to the old leader.',
  'group.leader-not-found': 'Requests from {groups} were not passed on to the leader.',
  'group.uncovered-slots': 'Nodes in {groups} refused everything while some keys had no master.',
  'group.other-replica': 'Requests from {groups} were sent to replicas out of reach.',
  'group.unreachable-server': 'A server that {groups} needed was out of reach.',
  'group.delayed': 'Messages were slow for {groups}.',
  'group.electing': 'An election held up {groups}.',
  'group.interrupted': 'Messages were lost or held up for {groups}.',
  'group.deposed-leader': 'Writes from {groups} went to a leader that was deposed.',
  'spared.leader': 'Every group could still reach a leader.',
  'spared.alone': 'Every node could answer on its own.',
  'spared.reached': 'Every group could still reach the nodes that it needed.',
  'spared.untried': 'But no request ran into that.',
  'noHarm.cuts': 'The cut harmed nobody.',
  'noHarm.crashes': 'The crashes harmed nobody.',
  crashes: 'Crashes did the harm, not a partition.',
  slowLinks: 'Slow links did the harm, not a partition.',
  'slowLinks.count': 'Slow or lossy links harmed {count, plural, one {# request} other {# requests}}.',
  'noHarm.slowLinks': 'The slow links harmed nobody.',
  'noHarm.slowLinks.detail': 'They caused no error, stale read, lost write or conflict.',
  'own.slowLinks': 'Slow or lossy links caused this, not a cut.',
  'crashes.count': 'Crashes harmed {count, plural, one {# request} other {# requests}}.',
  anyway: 'This also happens without cuts and crashes.',
  checking: 'Checking what the crashes did…',
  'own.unsettled': 'The copies have not yet agreed on one version.',
});
