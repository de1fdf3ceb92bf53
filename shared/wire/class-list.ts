import * as v from 'valibot';

export const CLASS_NAME_MAX = 80;
/** Secrets and seat tokens in one membership request. */
export const PROOFS_MAX = 100;

/** A stored class, as the HTTP API lists it. Times are ISO 8601. */
export const ClassSummary = v.object({
  id: v.string(),
  name: v.nullable(v.string()),
  opened: v.nullable(v.string()),
  touched: v.string(),
  /** These four are null if the class is kept until it is deleted. */
  expires: v.nullable(v.string()),
  keepDays: v.nullable(v.number()),
  keepDaysMin: v.nullable(v.number()),
  keepDaysMax: v.nullable(v.number()),
  asksStudentIds: v.optional(v.boolean(), false),
  students: v.optional(v.number(), 0),
  /** The IDs of its ready set-ups. */
  rounds: v.optional(v.array(v.string()), []),
  lessons: v.array(v.string()),
  system: v.nullable(v.string()),
  recordings: v.number(),
  /** The ID of the recording that was written last. */
  latest: v.string(),
  bytes: v.number(),
  live: v.boolean(),
  damaged: v.boolean(),
});
export type ClassSummary = v.InferOutput<typeof ClassSummary>;

/** A class as one of its students knows it. `studentName` is empty once the class's names have expired. */
export const OwnClass = v.object({
  ...v.pick(ClassSummary, ['id', 'name', 'opened']).entries,
  studentName: v.string(),
  isOver: v.boolean(),
});
export type OwnClass = v.InferOutput<typeof OwnClass>;

export const ListedRecording = v.object({
  id: v.string(),
  /** The class's ID. Acts and their clusters count from 1. */
  classroom: v.string(),
  act: v.number(),
  cluster: v.number(),
  lesson: v.nullable(v.object({ id: v.string(), title: v.string() })),
  system: v.string(),
  workload: v.string(),
  /** Its ready set-up, unless that is a round of the live class or there is none. */
  setup: v.optional(v.string()),
  opened: v.nullable(v.string()),
  touched: v.string(),
  nodes: v.number(),
  bytes: v.number(),
  live: v.boolean(),
  damaged: v.nullable(v.string()),
  /** Its act ended without a request or fault. Only in the list of one class. */
  idle: v.optional(v.boolean()),
  /** The class continues from it, also after a break. Only in the list of one class. */
  isCurrent: v.optional(v.boolean()),
});
export type ListedRecording = v.InferOutput<typeof ListedRecording>;

/** `proof`: the secret or seat token that shows it. */
export const Membership = v.object({
  role: v.picklist(['instructor', 'student']),
  proof: v.string(),
  code: v.string(),
});
export type Membership = v.InferOutput<typeof Membership>;
