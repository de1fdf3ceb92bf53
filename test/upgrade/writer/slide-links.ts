import type { Release } from './release.ts';

/** Stores the link to each slide of each built-in lesson and of a teacher's own. An embed code frames the same link. */
export async function writeSlideLinks(release: Release): Promise<void> {
  const [{ CATALOGUE }, { dryRun }, { slideLink }] = await Promise.all(
    ['catalogue', 'dry-run', 'links'].map((file) =>
      release.import(`client/src/features/lesson-picker/${file}.ts`),
    ),
  );
  const { EXAMPLE } = await release.import('test/teaching/example.ts');
  const linksTo = (source: string | object, file: object) =>
    dryRun(JSON.stringify(file)).played.deck.slides.map(({ id, content }) => [
      slideLink(source, id),
      content.kind,
    ]);
  const links = [...CATALOGUE.flatMap(({ id, file }) => linksTo(id, file)), ...linksTo(EXAMPLE, EXAMPLE)];
  release.save('slide-links.json', Object.fromEntries(links));
}
