import { defineMessages } from '#shared/text/define-messages.ts';

/** The page that tests whether a device and its network can take part. */
export const t = defineMessages({
  title: 'Test my connection',
  text: 'Takes about ten seconds. Nothing leaves this network.',
  again: 'Test again',
  running: 'testing…',
  good: 'Everything works. You can join.',
  fair: 'You can join. Anything marked below may be slower or missing.',
  bad: 'This device can’t take part from this network.',
  'names.reach': 'Server reachable',
  'names.websocket': 'Live connection (WebSocket)',
  'names.polling': 'Live connection without WebSocket (polling)',
  'names.delay': 'Delay',
  'names.storage': 'This device remembers your seat',
  'names.awake': 'The screen stays on',
  'results.yes': 'yes',
  'results.no': 'no',
  'results.delay': '{time} round trip',
  'results.wsBlocked': 'blocked by this network; polling is used instead',
  'results.storageNo': 'no: reloading the page will lose your seat. Turn off private browsing if you can',
  'results.awakeNo': 'not supported here: touch the screen now and then, or set it to stay on',
  'results.noReach': 'no: check the address, and that this device is on the same network',
  copyTitle: 'For your network administrator',
  copyText:
    'Quorum Call needs HTTP and WebSocket (Upgrade: websocket) to {host}, TCP port {port}, path /socket.io/. Devices must be able to reach that address: client isolation on the access point prevents it. No other host is contacted.',
});
