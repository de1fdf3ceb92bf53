import { defineMessages } from '#shared/text/define-messages.ts';

/** The console’s shell, alerts and dialogs. */
export const t = defineMessages({
  pageTitle: '{code} · Console · Quorum Call',
  afterSlowPress:
    'Your previous press had only just taken effect, so this one was ignored. Press again if you meant it.',
  reconnected: 'Connected again. Your last action was not sent: try it again.',
  opening: 'Opening the class…',
  unreachable: 'Can’t reach the server. Retrying…',

  'accessError.noSecretTitle': 'This page is for the teacher',
  'accessError.noSecret':
    'This browser doesn’t have the teacher key for this class. Open the private link you were given when you opened the class.',
  'accessError.wrongTitle': 'Wrong teacher key',
  'accessError.wrong':
    'The teacher key in this link is wrong or out of date. Open the most recent private link.',
  'accessError.noRoomTitle': 'No class with code {code}',
  'accessError.noRoom':
    'Check the code. If this was your class, it may have expired, or be on another server. This server’s classes are listed under Classes.',
  'accessError.manage': 'Marks and downloads',
  'accessError.endedTitle': 'This class has ended',
  'accessError.ended': 'Its recording can be replayed.',
  'accessError.remedy.damaged':
    'Restore {id}.jsonl from a backup if you have one. The replay shows the class up to that line.',
  'accessError.remedy.version': 'Run that version of the server again.',
  'accessError.remedy.swapped': 'Find the correct {id}.jsonl, and restore the original names of both files.',
  'accessError.remedy.unwritable': 'Give the server write permission for {id}.jsonl.',
  'accessError.remedy.people': 'Restore {id}.people.json, or run the version that wrote it.',
  'accessError.remedy.unplayable': 'See the server log for where it fails.',
  'accessError.comesBack': 'This page and all phones will reconnect automatically once the class can resume.',
  'accessError.replay': 'Open the replay',
  'accessError.home': 'Open a new class',
  'accessError.noKeyInText': 'No key found. Paste the whole private link.',
  'accessError.classes': 'Classes',
  'accessError.paste': 'Private console link or key',
  'accessError.pasteButton': 'Use this key',

  'gone.superseded': 'This console is now open in another tab or on another device.',
  'gone.rotated':
    'The teacher key was changed on another console, so this one can no longer control the class. Open the new private link.',
  'gone.draining': 'The server is restarting. This page will reconnect automatically.',
  'gone.ended': 'The class has ended.',
  'gone.flooding': 'The server disconnected this console because it sent too many requests.',
  'gone.other': 'The server closed this console.',
  'gone.reopen': 'Use it here',

  'joinCard.title': 'Join',
  'joinCard.address': 'Address in the QR code',
  'joinCard.addressHelp': 'Students must be able to reach this address from their network.',
  'joinCard.onlyHere':
    'This address works only on this computer. Connect to a network, or open this page at an address that other devices can reach.',
  'joinCard.qr': 'QR code of {url}',
  'joinCard.noAddress': 'The server’s address is not known yet.',

  'links.title': 'Links and keys',
  'links.join': 'For students',
  'links.screen': 'For the wall',
  'links.manage': 'Name, keep or export this class',
  'links.privateTitle': 'Your private console link',
  'links.rotate': 'Change the teacher key',
  'links.rotateText': 'This creates a new private link. Other consoles will lose control of the class.',

  'recovery.title': 'Keep your private link',
  'recovery.text': 'It brings you back to this console. Do not show it on the wall.',
  'recovery.show': 'Show',
  'recovery.done': 'I have saved it',

  'kill.open': 'Kill the real server',
  'kill.ask':
    'The cluster on the wall is simulated, but the server running this class is real. Ask the class first: what happens to your nodes and your writes if that server dies now?',
  'kill.sees':
    'Screens will freeze for a few seconds, then resume with every acknowledged operation intact. The wall names the three mechanisms behind this failover:',
  'kill.part.lease':
    '<b>A lease:</b> the server owns this class for four seconds at a time. If it stops renewing the lease, another server can take over.',
  'kill.part.token':
    '<b>A fencing token:</b> each new owner gets a new token. The database rejects writes from earlier owners.',
  'kill.part.log':
    '<b>A log:</b> every command is logged before it is acknowledged, so the next owner can rebuild the same state.',
  'kill.others': 'Other classes on that server will fail over too.',
  'kill.confirm': 'Kill it',
  'kill.cancel': 'Cancel',

  'end.title': 'End this class?',
  'end.text':
    'This ends the class permanently for every student. The recordings are kept. To continue another day, press “Finish for today” in the menu instead.',
  'end.confirm': 'End the class',
  'end.cancel': 'Cancel',

  language: 'Language of the wall and console',
  'podium.title': 'Podium',
  'podium.hidden': 'The wall shows what the class learned, without names.',
  'podium.shown': 'The wall shows the names of the students with the most right answers.',
  'podium.show': 'Show the podium',
  'podium.marks': 'Marks',
  'podium.hide': 'Hide the podium',

  'undo.button': 'Undo',
  'undo.named': 'Undo: {what}',
  'undo.heal': 'Healed the network (this cuts it again)',
  'undo.move': 'Moved {node} to {group}',

  'cutting.title': 'Cut',
  'cutting.text': 'Creates a network partition: no messages get from one side to the other.',
  'cutting.off': '{group} from all others',
  'cutting.apart': 'All groups from each other',

  'keys.space': 'Space',
  'keys.title': 'Keyboard shortcuts',
  'keys.switch': 'Single-key shortcuts',
  'keys.switchText':
    'Shortcuts are disabled while you type in a field. Turn them off here if you use voice control.',
  'keys.hold': 'Pause or resume time',
  'keys.spaceText': 'Press the large button, or pause while all controls are shown',
  'keys.noSuchSlide':
    'The class hasn’t seen slide {slide}. To go there, open the overview, press the slide, and choose “Skip to here”.',
  'keys.back': 'Back: show what the wall showed before',
  'keys.overview': 'Open or close the overview of all slides and parts',
  'keys.blank': 'Blank the wall until the next press',
  'keys.number': 'Number, Enter',
  'keys.numberText': 'Go to a slide that the class has seen',
  'keys.step': 'Next event, while time is paused',
  'keys.slower': 'Slower',
  'keys.faster': 'Faster',
  'keys.cut': 'Cut the links between groups',
  'keys.heal': 'Heal all links',
  'keys.join': 'Show the QR code for joining',
  'keys.names': 'Names on the wall',
  'keys.lock': 'Lock or unlock the class',
  'keys.undo': 'Undo the last fault, heal or move',
  'keys.help': 'Show this list',

  problem: 'The server can’t write the recording, so it is rejecting all commands: {why}',
  notReady: 'Nothing to show yet.',
  pictureFailed: 'Couldn’t draw the picture. The class is still running.',
  drawAgain: 'Redraw',
  stopped: 'This console has stopped updating: {why}',

  'announce.fault': '{fault}.',
  'announce.undone': 'Undone: {fault}.',
  'announce.whole': 'All faults have been cleared.',
  'announce.noLeader': 'There is no leader now.',
  'announce.leader': '{node} is now the leader.',
  'announce.paused': 'Time is paused.',
  'announce.resumed': 'Time has resumed.',

  'absent.title': '{away} of {students} students have lost their connection.',
  'absent.text': 'This is real, not a simulated partition.',
  'absent.pause': 'Pause until they’re back',
  'absent.remove': 'Remove offline students',
  'absent.removed': 'Offline students were removed. They keep their marks, and get a seat if they reconnect.',

  'drawer.faults': 'More faults',
  'drawer.people': 'Student list',
  'drawer.check': 'Check this run',
  notEverywhere: 'Failed in {count, plural, one {cluster} other {clusters}} {clusters}: {reason}.',

  nextSetup: 'Next: {title}',
  'ended.title': 'The class has ended',
  'ended.text': 'The class’s page has its rounds, marks, downloads and settings.',
});
