<script lang="ts">
  import LobbyHint from '../connection-help/LobbyHint.svelte';
  import ClassQuestion from '../guidance/ClassQuestion.svelte';
  import Guidance from '../guidance/Guidance.svelte';
  import type { GuideProps } from '../modes/mode.ts';

  const { clusterConsole, joinUrl }: GuideProps = $props();
</script>

<LobbyHint classroom={clusterConsole.classroom} {joinUrl} />
<Guidance {clusterConsole} />
<ClassQuestion {clusterConsole} />
