import { declarePages } from './declare-pages.ts';

declarePages('guides');
