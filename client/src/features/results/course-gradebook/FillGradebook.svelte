<script lang="ts">
  import { FileTextError } from '#shared/base/file-text.ts';
  import type { Gradebook } from '#shared/wire/gradebook.ts';
  import { readCourseGradebook, type CourseGradebook } from './course-gradebook.ts';
  import { CODE_PAGES, type CodePage } from './encoding.ts';
  import FillForm from './FillForm.svelte';
  import { t } from './messages.ts';

  /** Writes a class's marks into the gradebook that a course site exported. The file never leaves the browser. */
  let { marks }: { readonly marks: Gradebook } = $props();

  const FILE_MEBIBYTES_MAX = 5;
  type Opened = { readonly file: File; readonly course: CourseGradebook };
  let opened = $state.raw<Opened | null>(null);
  let error = $state<string | null>(null);

  async function open(file: File | undefined, codePage?: CodePage): Promise<void> {
    if (file === undefined) return;
    if (codePage === undefined) opened = null;
    error = null;
    try {
      if (file.size > FILE_MEBIBYTES_MAX * 2 ** 20)
        throw new FileTextError(t('tooLarge', { mebibytes: FILE_MEBIBYTES_MAX }));
      const bytes = new Uint8Array(await file.arrayBuffer());
      opened = { file, course: readCourseGradebook(bytes, marks.students, codePage) };
    } catch (failure) {
      error = `${file.name} ${failure instanceof FileTextError ? failure.message : t('unreadable')}.`;
    }
  }
</script>

<p>{t('intro')}</p>
<label class="v-stack contained gap-1 text-strong">
  {t('file')}
  <input type="file" onchange={(event) => void open(event.currentTarget.files?.[0])} />
</label>
{#if error !== null}<p role="alert">{error}</p>{/if}
{#if opened !== null}
  {@const { file, course } = opened}
  {#if course.encodingGuess !== null}
    {#if !course.encodingGuess.isClear}<p role="alert">{t('unclearEncoding')}</p>{/if}
    <label class="v-stack contained gap-1 text-strong">
      {t('encoding')}
      <select
        value={course.file.encoding}
        onchange={(event) => void open(file, event.currentTarget.value as CodePage)}
      >
        {#each course.encodingGuess.candidates as codePage (codePage)}
          <option value={codePage}>{CODE_PAGES[codePage]} ({codePage})</option>
        {/each}
      </select>
    </label>
  {/if}
  <FillForm {course} {marks} fileName={file.name} />
{/if}

<style>
  p,
  label {
    font-size: var(--text-s);
    overflow-wrap: anywhere;
  }
  select {
    font-weight: 400;
  }
  [role='alert'] {
    color: var(--fail);
    font-weight: 600;
  }
</style>
