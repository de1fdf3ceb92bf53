/** What a task leaves for the next job of its session. It is only a cache: any job may find it empty. */
export type ThreadMemory = { kept?: object | undefined };
