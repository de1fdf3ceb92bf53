<script lang="ts">
  import { FileTextError } from '../../../../../shared/base/file-text.ts';
  import type { Gradebook } from '../../../../../shared/wire/gradebook.ts';
  import { readCourseGradebook, type CourseGradebook } from './course-gradebook.ts';
  import FillForm from './FillForm.svelte';
  import { fillWords as t } from './words.ts';

  /** Writes a class's marks into the gradebook that a course site exported. The file never leaves the browser. */
  let { marks }: { readonly marks: Gradebook } = $props();

  const FILE_MEBIBYTES_MAX = 5;
  let opened = $state.raw<{ readonly course: CourseGradebook; readonly fileName: string } | null>(null);
  let error = $state<string | null>(null);

  async function open(file: File | undefined): Promise<void> {
    if (file === undefined) return;
    opened = null;
    error = null;
    try {
      if (file.size > FILE_MEBIBYTES_MAX * 2 ** 20) throw new FileTextError(t.tooLarge(FILE_MEBIBYTES_MAX));
      const ids = marks.students.flatMap(({ studentId }) => studentId ?? []);
      opened = {
        course: readCourseGradebook(new Uint8Array(await file.arrayBuffer()), ids),
        fileName: file.name,
      };
    } catch (failure) {
      error = `${file.name} ${failure instanceof FileTextError ? failure.message : t.unreadable}.`;
    }
  }
</script>

<p>{t.intro}</p>
<label>
  {t.file}
  <input type="file" onchange={(event) => void open(event.currentTarget.files?.[0])} />
</label>
{#if error !== null}<p role="alert">{error}</p>{/if}
{#if opened !== null}<FillForm {...opened} {marks} />{/if}

<style>
  p,
  label {
    font-size: var(--text-s);
    overflow-wrap: anywhere;
  }
  label {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: var(--space-1);
    font-weight: 600;
  }
  [role='alert'] {
    color: var(--fail);
    font-weight: 600;
  }
</style>
