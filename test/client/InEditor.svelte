<script>
  import { untrack } from 'svelte';
  import { EditorSession, setSession } from '#client/src/pages/editor/session.svelte.ts';

  /** Shows one part of the editor with a draft, and without bots. */
  const { draft, component: Part, given } = $props();
  setSession(new EditorSession(untrack(() => draft)));
</script>

<Part {...given} />
