import { count } from './counter.mjs';

const request = async () => (await fetch('http://app1:8080/')).text();
await count(() => ({ increment: request, read: request }));
