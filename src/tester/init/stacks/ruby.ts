import type { Folder } from '../folder.ts';
import { isInstalled } from '../shell-line.ts';
import type { Stack } from './stack.ts';

const PORT = 3000;

export function readRubyStack(folder: Folder): Stack | undefined {
  if (!folder.hasFile('Gemfile')) return undefined;
  const isRails = folder.hasFile('bin/rails');
  const script = folder.find('app.rb', 'server.rb', 'main.rb');
  const runScript = script && `bundle exec ruby ${script}`;
  const runRack = folder.hasFile('config.ru') ? `bundle exec rackup -o 0.0.0.0 -p ${PORT}` : runScript;
  const migrateWithRake = folder.hasFolder('db/migrate') ? 'bundle exec rake db:migrate' : undefined;
  return {
    mark: 'Gemfile',
    dependencies: folder.read('Gemfile').replace(/#.*/g, ''),
    start: isRails ? `bin/rails server -b 0.0.0.0 -p ${PORT}` : runRack,
    port: PORT,
    migration: isRails ? 'bin/rails db:prepare' : migrateWithRake,
    adapt: (line) =>
      line
        .replace(/\bbundle( install| check)?( *\|\| bundle install)? *(&&|;) */, '')
        .replace(/\S*bin\/thrust /, ''),
    // `bundle check` would tell more, but it runs the Gemfile, which is code of the project.
    listMissingSteps: () =>
      isInstalled('bundle') && folder.hasFile('Gemfile.lock') ? [] : ['bundle install'],
  };
}
