import type { SlideOf } from '../slide-spec.ts';
import type { SlideKind } from './kind.ts';
import { captionText } from './text.ts';

export const lobby: SlideKind<SlideOf<'lobby'>> = {
  announces: () => 'lobby',
  plan: (spec, builder) => ({ ...builder.slide(spec), section: 'lobby', isPictured: true }),
  text: () => captionText({}),
  print: () => null,
};
