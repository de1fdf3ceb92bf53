/** The ID of the class that ships with the pages. Those of real classes begin with a date. */
export const SAMPLE_CLASS = 'sample';

/** The first recording of a classroom, then the act and the cluster of a later one. */
const LATER = /^(\d{4}-\d\d-\d\d-[a-z2-9]{8}|sample)-(\d{1,4})-(\d{1,4})$/;

/** A recording's place in its classroom, whose ID is that of its first recording. Acts and clusters count from 1. */
export type RecordingLocation = {
  readonly classroom: string;
  readonly act: number;
  readonly cluster: number;
};

export function locationOf(recording: string): RecordingLocation {
  const [, classroom = recording, act = '1', cluster = '1'] = LATER.exec(recording) ?? [];
  return { classroom, act: Number(act), cluster: Number(cluster) };
}

/** The classroom that a recording belongs to. */
export function classroomOf(recording: string): string {
  return locationOf(recording).classroom;
}

/** Whether this is the sample class, or one of its recordings. */
export function isSample(id: string): boolean {
  return classroomOf(id) === SAMPLE_CLASS;
}

/** The id of a recording that is not a classroom's first. */
export function laterRecording({ classroom, act, cluster }: RecordingLocation): string {
  return `${classroom}-${act}-${cluster}`;
}
