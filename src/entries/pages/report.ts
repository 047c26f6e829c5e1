import TesterReport from '../../tester/web/reported-services.vue';
import { showReport } from '../../web/recorded/show-report.ts';

showReport({
  services: TesterReport,
});
