/** The page that tests whether a device and its network can take part. */
export const check = {
  title: 'Test my connection',
  text: 'Takes about ten seconds. Nothing leaves this network.',
  again: 'Test again',
  running: 'testing…',
  good: 'Everything works. You can join.',
  fair: 'You can join. Anything marked below may be slower or missing.',
  bad: 'This device can’t take part from this network.',
  names: {
    reach: 'Server reachable',
    websocket: 'Live connection (WebSocket)',
    polling: 'Live connection without WebSocket (polling)',
    delay: 'Delay',
    storage: 'This device remembers your seat',
    awake: 'The screen stays on',
  },
  results: {
    yes: 'yes',
    no: 'no',
    delay: (text: string) => `${text} round trip`,
    wsBlocked: 'blocked by this network; polling is used instead',
    storageNo: 'no: reloading the page will lose your seat. Turn off private browsing if you can',
    awakeNo: 'not supported here: touch the screen now and then, or set it to stay on',
    noReach: 'no: check the address, and that this device is on the same network',
  },
  copyTitle: 'For your network administrator',
  copyText: (host: string, port: string) =>
    `Quorum Call needs HTTP and WebSocket (Upgrade: websocket) to ${host}, TCP port ${port}, path /socket.io/. ` +
    'Devices must be able to reach that address: client isolation on the access point prevents it. ' +
    'No other host is contacted.',
} as const;
