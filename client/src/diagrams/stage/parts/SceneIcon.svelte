<script lang="ts" module>
  /** Drawn here because no font is sure to have them. */
  const PATHS = {
    ok: 'M4 13l5 5L20 6',
    refused: 'M5 5l14 14M19 5L5 19',
    blocked: 'M3 12h18',
    unanswered: 'M7 8a5 5 0 1 1 7.5 4.3C12.7 13.3 12 14 12 16M12 21v.01',
    waiting: 'M6 3h12M6 21h12M7 3c0 8 10 10 10 18M17 3c0 8-10 10-10 18',
    planned: 'M4 12h15M13 5l7 7-7 7',
    anomaly: 'M12 3L2 21h20zM12 10v4M12 17.5v.01',
    clock: 'M12 2.5a9.5 9.5 0 1 0 0 19a9.5 9.5 0 1 0 0-19M12 7v5l3 3',
    lock: 'M5 11h14v10H5zM8 11V7a4 4 0 0 1 8 0v4',
    unlocked: 'M5 11h14v10H5zM8 11V6a4 4 0 0 1 8-1',
    hint: 'M2 5h20v14H2zM3 6l9 7 9-7',
    back: 'M9 3L3 9l6 6M3 9h12a6 6 0 0 1 0 12h-3',
    money: 'M2 6h20v12H2zM12 10.5a1.5 1.5 0 1 0 .01 0',
    stock: 'M3 7l9-4 9 4v10l-9 4-9-4zM3 7l9 4 9-4M12 11v10',
    likes: 'M12 20L4 12a5 5 0 0 1 8-6a5 5 0 0 1 8 6z',
    leader: 'M3 7l5 5 4-8 4 8 5-5-2 12H5z',
    client: 'M12 3a4 4 0 1 0 0 8a4 4 0 1 0 0-8M4 21a8 7 0 0 1 16 0',
    frozen: 'M8 4v16M16 4v16',
  };
</script>

<script lang="ts">
  const { name }: { readonly name: keyof typeof PATHS } = $props();
</script>

<svg viewBox="0 0 24 24"><path d={PATHS[name]} /></svg>

<style>
  svg {
    display: inline-block;
    flex: none;
    width: 0.95em;
    height: 0.95em;
    margin-right: 0.25em;
    vertical-align: -0.12em;
    fill: none;
    stroke: currentColor;
    stroke-width: 3;
    stroke-linecap: round;
    stroke-linejoin: round;
  }
</style>
