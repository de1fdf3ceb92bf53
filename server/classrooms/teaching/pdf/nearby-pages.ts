import type { PdfPage } from '#shared/plans/pdf-pages.ts';
import { pageAt } from '#shared/sequence/entries.ts';
import type { ClassSequence } from '../../state/sequence/class-sequence.ts';

/** The nearest page that Back can reach and, while the teacher looks back, the nearest one that Forward can. */
export function nearbyPagesOf(sequence: ClassSequence): PdfPage[] {
  const { entries, lookingAt } = sequence;
  const present = sequence.present();
  const id = lookingAt?.entry.id ?? present?.entry ?? Infinity;
  const from = (lookingAt ?? present)?.step ?? 0;
  const runs = entries.filter((entry) => entry.kind === 'pages');
  const before = runs.findLast((run) => run.id < id || (run.id === id && from > 0));
  const after = runs.find(
    ({ id: other, pdf }) => other > id || (other === id && pdf.first + from < pdf.last),
  );
  return [
    before && pageAt(before, before.id === id ? from - 1 : before.pdf.last - before.pdf.first),
    lookingAt && after && pageAt(after, after.id === id ? from + 1 : 0),
  ].flatMap((page) => page ?? []);
}
