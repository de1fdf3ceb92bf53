<script lang="ts">
  import { contentVersion } from '#shared/teaching/student-copy.ts';
  import Button from '../../ui/Button.svelte';
  import CopyText from '../../ui/CopyText.svelte';
  import { saveText } from '../../ui/download.ts';
  import { isStaticSite } from '../../ui/site.ts';
  import { lessonFileText } from './lesson-file.ts';
  import { absoluteLink, sharedFileLink } from './links.ts';
  import { lessonsWords } from './words.ts';

  /** A teacher's own lesson as a file, and a link that opens it. `lesson` is without the teacher's notes. */
  let { lesson }: { readonly lesson: object } = $props();

  const t = lessonsWords.share;
  // A corrected lesson gets another name, so that it is not mistaken for the earlier file.
  const name = $derived(`homework-${'id' in lesson ? String(lesson.id) : ''}-${contentVersion(lesson)}`);
  const file = $derived(`${name}.json`);
</script>

<b>{t.shortLink}</b>
<CopyText label={t.shortLink} text={absoluteLink(sharedFileLink(name))} />
<div>
  <Button size="s" onclick={() => saveText(file, 'application/json', lessonFileText(lesson))}
    >{t.saveFile}</Button
  >
</div>
<p class="text-soft break-anywhere text-s">{t.withFile(file)} {isStaticSite ? t.besideSite : ''}</p>
