import { defineMessages } from '#shared/text/define-messages.ts';

/** Help for phones that cannot reach the server. */
export const t = defineMessages({
  empty: 'Nobody has joined yet. Some Wi-Fi networks keep phones from reaching a laptop.',
  title: 'Help phones connect',

  'check.network': 'Phones must be on the same network as the server, not on mobile data.',
  'check.firewall': 'Turn off any VPN, and allow Node.js through the server’s firewall.',
  'check.campus': 'Campus and guest Wi-Fi often blocks traffic between devices.',

  'changed.title': 'The address has changed since students joined at {address}.',
  'changed.text': 'They must join again. The same name and student ID keep their marks in one row.',
  'changed.accept': 'OK, free unused seats',

  sharing: 'Internet sharing',
  offer: 'A temporary public address lets students join from any network. It needs the program cloudflared.',
  carrier: 'Traffic passes through Cloudflare, which can read it, including names and answers.',
  limits:
    'It suits one session with up to {max} students. The address changes each time, so semester classes and homework need a fixed one.',
  start: 'Share through Cloudflare',
  starting: 'Opening a public address. This takes about half a minute.',
  on: 'Sharing is on. The wall and its QR code now use:',
  busy: 'The shared address is overloaded: Cloudflare allows only 200 requests at once. Ask students to close spare tabs and not to reload. Keep sharing, and they reconnect by themselves.',
  interrupted:
    'The shared address has stopped answering. Check the server’s internet connection, or connect it to a phone’s hotspot. If the address answers again, students reconnect by themselves.',
  operatorOnly:
    'Only whoever runs the server can start or stop sharing. If that is you, open the whole address that it printed in its terminal, and teach in that browser.',
  lost: 'The previous shared address no longer works. Students who used it must scan the new QR code and join again.',
  unreachable: 'Couldn’t reach the server. Check that it is running.',
  crowded:
    'More than {max} students have joined, and Cloudflare may refuse some of them. A class of this size needs a campus server.',
  temporaryLink: 'The link above works only until sharing stops.',
  lastingLink: 'Link for later sessions on this device',

  'stop.open': 'Stop sharing',
  'stop.title': 'Stop sharing?',
  'stop.text':
    'Everybody who uses the shared address is disconnected, and that address cannot be opened again.',
  'stop.cancel': 'Keep sharing',
  'stop.confirm': 'Stop and disconnect',
});
