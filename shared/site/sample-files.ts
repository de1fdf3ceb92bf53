/** Where the sample class's files are, below the pages. `npm run sample` writes them. */
export const SAMPLE_FILES = {
  folder: '/sample',
  story: '/sample/story.json',
  recording: (id: string) => `/sample/${id}.jsonl`,
  /** Each has the reply of `GET /api/recordings/ID/lesson`, by recording. */
  lessons: '/sample/lessons.json',
} as const;
