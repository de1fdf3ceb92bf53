/** The sample class's files, below the pages. They hold what the API returns for any other class. `npm run sample` writes them. */
export const SAMPLE_FILES = {
  folder: '/sample',
  summary: '/sample/class.json',
  cover: '/sample/cover.json',
  recordings: '/sample/recordings.json',
  story: '/sample/story.json',
  recording: (id: string) => `/sample/${id}.jsonl`,
  /** By recording. */
  lessons: '/sample/lessons.json',
} as const;
