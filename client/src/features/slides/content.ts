import type { SlideContent } from '../../../../shared/teaching/slide.ts';

export type ContentOf<Kind extends SlideContent['kind']> = Extract<SlideContent, { kind: Kind }>;
