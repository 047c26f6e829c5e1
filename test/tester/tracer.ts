import { findTracer } from '../../src/tester/services/native/find-tracer.ts';
import type { Need } from '../needs.ts';

export const TRACER: Need = { name: 'the tracer', isMet: findTracer() !== undefined };
