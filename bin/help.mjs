/** The commands besides the server. Each is the program server/cli/NAME.ts. */
export const COMMANDS = {
  backup: 'copy all classes to a folder, even while they run',
  restore: 'restore classes from a backup, or bring back set-aside ones',
  move: 'migrate classes between a folder and Redis',
  'recover-link': 'issue a new private link for a class',
  'delete-class': 'delete a class without its private link',
  'export-site': 'write a static site with lessons, homework and the editor',
  simulate: 'run a script with bots',
  replay: 'replay or verify a recording',
  check: 'check a history for linearizability or a weaker consistency model',
  challenge: "test a student's program against a challenge",
  questions: 'generate exam questions as JSON, or for Moodle or Canvas',
};

export const USAGE = `Usage: quorum-call [serve] [--port N] [--host ADDRESS] [--data FOLDER] [--public-url URL] [--share]
       quorum-call COMMAND [--help]`;

export const HELP = `${USAGE}

Starts the server and prints its addresses. Students join from their browsers.

  --port N          port to listen on (default: 3000)
  --host ADDRESS    address to listen on (default: all interfaces)
  --data FOLDER     where classes are stored (default: ./quorum-call-data)
  --public-url URL  the address that students use, if it is not this machine's own
  --share           let students join from any network, through Cloudflare (needs cloudflared)
  --help, --version

The first four override the environment variables PORT, HOST, DATA_DIR and PUBLIC_URL. All other settings
are environment variables only.

Commands:
${Object.entries(COMMANDS)
  .map(([name, summary]) => `  ${name.padEnd(18)}${summary}`)
  .join('\n')}`;
