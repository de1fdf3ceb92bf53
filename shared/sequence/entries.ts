/* A class's sequence is what its wall has shown, in order. This is the form in which consoles and walls get it. */
import type { SetupId } from '#shared/boards/boards.ts';
import type { PaintingSteps } from '#shared/boards/canvas/painting-steps.ts';
import { pageIn, type PdfPage, type PdfPages } from '#shared/plans/pdf-pages.ts';
import type { SkillId } from '#shared/practice/skill-ids.ts';
import type { WhatIfId } from '#shared/round/what-ifs.ts';

/** The keys of the story's steps that the wall can show again. */
export type ResultStep = 'cut' | 'result' | 'takeaway';

/** `at`: when the wall first showed it, in milliseconds since 1970. `row`: the ID that it had in the class's plan. */
export type Entry = { readonly id: number; readonly at: number; readonly row?: string } & (
  | { readonly kind: 'pages'; readonly title: string; readonly pdf: PdfPages }
  | { readonly kind: 'slides'; readonly title: string }
  | {
      readonly kind: 'question';
      readonly number: number;
      readonly text: string;
      /** Set for a practice case. */
      readonly skill?: SkillId;
      /** The one page that stood beside it. */
      readonly pdf?: PdfPages;
    }
  | {
      readonly kind: 'round';
      readonly act: number;
      /** Null in free play. */
      readonly setup: SetupId | null;
      readonly paintingSteps?: PaintingSteps;
      readonly whatIf?: WhatIfId;
      readonly isFiveNodes?: true;
      readonly steps: readonly ResultStep[];
    }
  | { readonly kind: 'comparison'; readonly act: number }
  | {
      readonly kind: 'lesson';
      readonly act: number;
      readonly title: string;
      readonly steps: readonly ResultStep[];
    }
  | { readonly kind: 'ending' }
);
export type EntryOf<Kind extends Entry['kind']> = Extract<Entry, { kind: Kind }>;

/** One screen of an entry, which is named by its ID. `step` counts its pages or its `steps` from 0. */
export type Position = { readonly entry: number; readonly step: number };

export function stepCountOf(entry: Entry): number {
  if (entry.kind === 'pages') return entry.pdf.last - entry.pdf.first + 1;
  return 'steps' in entry ? entry.steps.length : 1;
}

/** The page of the teacher's PDF that an entry shows at a step. */
export function pageAt({ pdf }: { readonly pdf: PdfPages }, step: number): PdfPage {
  return pageIn(pdf, pdf.first + step);
}
