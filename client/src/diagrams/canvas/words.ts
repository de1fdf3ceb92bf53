import type { Status } from './marks.ts';

/** The labels around the canvas's pictures. */
export const pictureWords = {
  nodes: (count: number): string => `${count} ${count === 1 ? 'node' : 'nodes'}`,
  hidden: 'The picture is hidden.',
  picture: (owner: string | null, painted: number, cells: number): string =>
    `${owner === null ? 'The picture' : `${owner}’s copy of the picture`}: ${painted} of ${cells} cells painted`,
  status: {
    yours: 'told “yours”',
    kept: 'kept',
    lost: 'told “yours”, then lost',
    conflicting: 'told “yours”, now disputed',
    error: 'got an error',
    waiting: 'waiting',
    taken: 'told “taken”',
    late: 'got an error, but were kept',
    unclear: 'told “yours”, not found',
  } satisfies Record<Status, string>,
  twice: 'of them promised twice',
} as const;
