// Pulls from all peers twenty times a second, and never handles a timeout.
const registers = {};
node.on('read', ({ key }) => ({ value: registers[key]?.[1] ?? null }));
node.on('write', ({ key, value }) => {
  registers[key] = [(registers[key]?.[0] ?? 0) + 1, value];
});
node.on('pull', () => ({ registers: structuredClone(registers) }));
node.on('init', () => {
  for (const peer of node.peers) {
    setInterval(async () => {
      const reply = await node.ask(peer, { type: 'pull' });
      for (const [key, [version, value]] of Object.entries(reply.registers)) {
        const [ownVersion, ownValue] = registers[key] ?? [0];
        if (version > ownVersion || (version === ownVersion && value > ownValue))
          registers[key] = [version, value];
      }
    }, 50);
  }
});
