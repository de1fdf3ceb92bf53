import * as v from 'valibot';
import { readRequest, type ExamRequest, type Refusal } from '#shared/exam/request.ts';
import { SKILL_IDS, type SkillId } from '#shared/practice/skill-ids.ts';
import { language, OFFERED_LANGUAGES, offeredTag } from '#client/src/ui/language.svelte.ts';
import { readStorage, writeStorage } from '#client/src/ui/storage.ts';

/** The tab keeps the form, so that a reload between printing the sheets and their key changes no case. */
const STORAGE_NAME = 'exam';

const StoredSettings = v.pipe(
  v.string(),
  v.parseJson(),
  v.object({
    skills: v.array(v.picklist(SKILL_IDS)),
    level: v.nullable(v.string()),
    language: v.picklist(OFFERED_LANGUAGES.map(({ tag }) => tag)),
    title: v.string(),
    seed: v.string(),
    sheetCount: v.string(),
    versions: v.string(),
    isTwoSided: v.optional(v.boolean(), true),
    bankCount: v.string(),
  }),
);

/** The form's fields, as they were typed. */
export type Settings = v.InferOutput<typeof StoredSettings>;

/** The known skills in an address's list of IDs with commas. */
export function linkedSkills(list: string | null): SkillId[] {
  return SKILL_IDS.filter((skill) => list?.split(',').includes(skill));
}

/** Null in a tab that has not shown the form. */
export function storedSettings(): Settings | null {
  const stored = v.safeParse(StoredSettings, readStorage(STORAGE_NAME, 'tab'));
  return stored.success ? stored.output : null;
}

export function defaultSettings(): Settings {
  return {
    skills: [...SKILL_IDS],
    level: null,
    language: offeredTag({ language: language.chosen }),
    title: '',
    seed: randomSeed(),
    sheetCount: String(SKILL_IDS.length),
    versions: '2',
    isTwoSided: true,
    bankCount: '160',
  };
}

export function saveSettings(settings: Settings): void {
  writeStorage(STORAGE_NAME, JSON.stringify(settings), 'tab');
}

export function randomSeed(): string {
  return String(crypto.getRandomValues(new Uint32Array(1))[0]);
}

export function sheetsRequest(settings: Settings): ExamRequest | Refusal {
  return requestOf(settings, settings.sheetCount, settings.versions);
}

export function bankRequest(settings: Settings): ExamRequest | Refusal {
  return requestOf(settings, settings.bankCount, '1');
}

function requestOf(
  { skills, level, seed, title }: Settings,
  count: string,
  versions: string,
): ExamRequest | Refusal {
  // The order in which the boxes were ticked must not change the cases.
  const inTeachingOrder = SKILL_IDS.filter((skill) => skills.includes(skill));
  return readRequest({ skills: inTeachingOrder, level, seed, title, count, versions });
}
