<script lang="ts">
  import { onMount } from 'svelte';
  import { LessonFileError, readLessonFile } from '#client/src/features/lesson-picker/lesson-file.ts';
  import { assignmentIn, linkParameters } from '#client/src/features/lesson-picker/link-parameters.ts';
  import { asAssignment, homeworkLink, inLanguage } from '#client/src/features/lesson-picker/links.ts';
  import { PRODUCT_NAME } from '#client/src/text/product.ts';
  import Page from '#client/src/ui/Page.svelte';
  import { serverPath } from '#client/src/ui/server-path.ts';
  import { isStaticSite } from '#client/src/ui/site.ts';
  import { FIXED_LANGUAGE } from '../fixed-language.ts';
  import FileButton from '#client/src/ui/FileButton.svelte';
  import { t } from './messages.ts';

  /**
   * Opens homework from a lesson file. `name`: the file that a short link names, which may lie beside the site.
   * `problem`: why a link has failed.
   */
  type Props = { readonly name: string | null; readonly problem: string | undefined };
  let { name, problem }: Props = $props();

  const fileName = $derived(name === null ? null : `${name}.json`);
  const title = $derived(name === null ? t('openFile.badLink') : t('openFile.title'));
  let isAsking = $state(false);
  let refusal = $state<string | null>(null);

  /** The long link keeps the lesson across reloads, and shares its progress with a student who was sent that link. */
  async function open(file: File): Promise<void> {
    const lesson = await readLessonFile(file);
    if (!('script' in lesson)) throw new LessonFileError(t('openFile.noLesson', { file: file.name }));
    const assignment = assignmentIn(linkParameters(location.search + location.hash));
    location.replace(inLanguage(asAssignment(homeworkLink(lesson), assignment), FIXED_LANGUAGE));
  }

  async function openHosted(file: string): Promise<void> {
    const response = await fetch(serverPath(`/${file}`), { cache: 'no-cache' });
    if (!response.ok) throw new Error(`${file}: ${response.status}`);
    await open(new File([await response.blob()], file));
  }

  function choose([file]: readonly File[]): void {
    if (file !== undefined)
      open(file).catch(
        (error: unknown) =>
          (refusal =
            error instanceof LessonFileError ? error.message : t('openFile.noLesson', { file: file.name })),
      );
  }

  onMount(() => {
    if (fileName === null || !isStaticSite) isAsking = true;
    else openHosted(fileName).catch(() => (isAsking = true));
  });
</script>

{#if isAsking}
  <Page title="{title} · {PRODUCT_NAME}" hasNavigation={false}>
    <div class="card v-stack gap-4 break-anywhere">
      <h1 class="text-xl">{title}</h1>
      {#if problem !== undefined}<p role="alert">{problem}</p>{/if}
      <p>{fileName === null ? t('openFile.anyFile') : t('openFile.named', { file: fileName })}</p>
      <FileButton label={t('openFile.choose')} onchoose={choose} />
      {#if refusal !== null}
        <p role="alert"><b>{refusal}</b></p>
      {/if}
    </div>
  </Page>
{/if}
