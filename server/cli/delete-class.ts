import { classroomOf } from '#shared/classroom/recording-id.ts';
import { formatRoomCode } from '#shared/classroom/room-code.ts';
import { deleteClass } from '#server/stores/delete-class.ts';
import { REMAINS_WARNING } from '#server/stores/redis-rewrite.ts';
import type { TransferEndpoint } from '#server/stores/transfer/place.ts';
import { listClasses, listSetAside } from '#server/stores/transfer/stored-class.ts';
import { classesIn, isNamedBy, readClassArguments, RunningServer } from './support/class-admin.ts';
import { PEOPLE, reportingStoreErrors, storeLocation, withPlace } from './support/location.ts';
import { ProgramError, runProgram, type CommandHelp } from './support/program.ts';

const MANUAL: CommandHelp = {
  name: 'delete-class',
  usage: ['[CLASS] --server URL', '[CLASS] [--data FOLDER | --redis URL]'],
  text: `Permanently deletes a class with its recordings, names and marks, without its private link. CLASS is a room
code or a class ID. Without CLASS, lists the classes and deletes nothing. Backups are not changed.

  --server URL       ask a running server; set INSTRUCTOR_PASSWORD as it is set there
  --data FOLDER      change the folder directly; stop its server first
  --redis URL        change Redis directly; no server may have this class open
  --help, --version

Without an option, the store is the one that REDIS_URL or DATA_DIR names. A damaged or set-aside class
cannot be deleted with --server.

Exit status: 0 ok, 1 no such class, 2 a wrong option, or the server or store cannot be used.`,
};

await runProgram(MANUAL, (args) => {
  const { values, wanted } = readClassArguments(MANUAL, args);
  if (values.server !== undefined) return deleteOnServer(values.server, wanted);
  const use = {
    role: 'source',
    folderAccess: wanted === undefined ? 'unlocked' : 'locked-to-delete',
  } as const;
  return reportingStoreErrors(() =>
    withPlace<object>(storeLocation(values), use, (place) =>
      wanted === undefined ? classesIn(place.store) : deleteInStore(place, wanted),
    ),
  );
});

async function deleteOnServer(address: string, wanted: string | undefined): Promise<object> {
  const server = await RunningServer.signIn(address);
  if (wanted === undefined) return { classes: await server.classes() };
  // Issuing a link accepts a recording's ID too, which must not delete its whole class.
  if (classroomOf(wanted) !== wanted) throw noSuchClass(wanted);
  // Only a class's key can delete it, and the password can issue one.
  const link = await server.issueLink(wanted);
  const { remainsOnDisk } = await server.deleteClass(link);
  if (remainsOnDisk) console.error(REMAINS_WARNING);
  return { deleted: { id: link.id, code: link.code } };
}

async function deleteInStore(place: TransferEndpoint, wanted: string): Promise<object> {
  const active = await place.active.list();
  const { classes } = await listClasses(place, [...active, ...(await listSetAside(place))]);
  const matches = [];
  for (const id of classes.has(wanted) ? [wanted] : classes.keys()) {
    const people = (await place.active.readSide(id)) ?? (await place.setAside.readSide(id));
    const code = PEOPLE.codeIn(people ?? '');
    if (isNamedBy(wanted, { id, code })) matches.push({ id, code: code && formatRoomCode(code) });
  }
  const [found, ...others] = matches;
  if (found === undefined) throw noSuchClass(wanted);
  if (others.length > 0) {
    const ids = matches.map(({ id }) => id).join(', ');
    throw new ProgramError(2, `Several classes have the code ${wanted}. Name one by its ID: ${ids}`);
  }
  const known = [...active, ...(await place.setAside.list())]
    .map(({ id }) => id.replace(/-rest$/, ''))
    .filter((id) => classroomOf(id) === found.id);
  await place.hold(found.id, () => deleteClass(place.store, found.id, known));
  if ((await place.store.purgeErased?.()) === false) console.error(REMAINS_WARNING);
  return { deleted: found };
}

function noSuchClass(wanted: string): ProgramError {
  return new ProgramError(1, `There is no class ${wanted}. Leave it out to list the classes.`);
}
