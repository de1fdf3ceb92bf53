import { issueConsoleLink } from '#server/access/console-link.ts';
import { StoredClassroom } from '#server/classrooms/state/stored-classroom.ts';
import type { TransferEndpoint } from '#server/stores/transfer/place.ts';
import { classesIn, isNamedBy, readClassArguments, RunningServer, type Link } from './support/class-admin.ts';
import { reportingStoreErrors, storeLocation, withPlace } from './support/location.ts';
import { ProgramError, runProgram, type CommandHelp } from './support/program.ts';

const MANUAL: CommandHelp = {
  name: 'recover-link',
  usage: ['[CLASS] --server URL', '[CLASS] [--data FOLDER | --redis URL]'],
  text: `Issues a new private link for a class whose instructor has lost it. CLASS is a room code or a class ID.
Without CLASS, lists the classes. The old link stops working once a console connects with the new one.

  --server URL       ask a running server; set INSTRUCTOR_PASSWORD as it is set there
  --data FOLDER      change the folder directly; stop its server first
  --redis URL        change Redis directly; no server may have this class open
  --help, --version

Without an option, the store is the one that REDIS_URL or DATA_DIR names.

Exit status: 0 ok, 1 no such class, 2 a wrong option, or the server or store cannot be used.`,
};

await runProgram(MANUAL, (args) => {
  const { values, wanted } = readClassArguments(MANUAL, args);
  if (values.server !== undefined) return requestLink(values.server, wanted);
  const use = {
    role: 'source',
    folderAccess: wanted === undefined ? 'unlocked' : 'locked',
    writesClass: wanted !== undefined,
  } as const;
  return reportingStoreErrors(() =>
    withPlace(storeLocation(values), use, (place) => changeStore(place, wanted)),
  );
});

async function changeStore(place: TransferEndpoint, wanted: string | undefined): Promise<object> {
  const { classes, damaged } = await classesIn(place.store);
  if (wanted === undefined) return { classes, damaged };
  const found = classes.find((one) => isNamedBy(wanted, one));
  const link =
    found &&
    (await place.hold(found.id, async () => {
      // A server may have changed the file since it was listed.
      const stored = await StoredClassroom.load(place.store, found.id);
      return stored && issueConsoleLink(stored);
    }));
  if (!link) {
    const advice =
      damaged.length === 0
        ? 'Leave it out to list the classes.'
        : `The people files of these classes cannot be read, and need a backup: ${damaged.join(', ')}`;
    throw new ProgramError(1, `There is no class ${wanted}. ${advice}`);
  }
  return withOrigin(process.env['PUBLIC_URL']?.replace(/\/$/, '') ?? '', link);
}

async function requestLink(address: string, wanted: string | undefined): Promise<object> {
  const server = await RunningServer.signIn(address);
  if (wanted === undefined) return { classes: await server.classes() };
  return withOrigin(server.url, await server.issueLink(wanted));
}

function withOrigin(origin: string, { code, id, secret, consoleUrl }: Link): object {
  return { code, id, secret, consoleUrl: origin + consoleUrl };
}
