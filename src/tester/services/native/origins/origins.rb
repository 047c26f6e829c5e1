# Reports the stack of a thread that is about to write to a connection, when the tracer asks; see README.md.

# Must match ../tracer/origins.c.
report_stack, ask_this_thread, stack_signal = 0x7ffffff2, 0x7ffffff4, 61
sig_ign = 1

begin
  # By its path, since activating the gem could conflict with the version that the application has locked.
  require 'rbconfig'
  extension = File.join(RbConfig::CONFIG['archdir'], 'fiddle.so')
  require File.exist?(extension) ? extension : 'fiddle'
  types = Fiddle.const_defined?(:Types) ? 'Types::' : 'TYPE_'
  void, int, pointer, size = %w[VOID INT VOIDP SIZE_T].map { |name| Fiddle.const_get(types + name) }
  # Each call stores errno through this method, which is in the part of the library that is not loaded.
  Fiddle.define_singleton_method(:last_error=) { |_| } unless Fiddle.respond_to?(:last_error=)
  # These calls keep the interpreter's lock, so they give no other thread a turn.
  write = Fiddle::Function.new(Fiddle::Handle::DEFAULT['write'], [int, pointer, size], size, need_gvl: true)
  signal = Fiddle::Function.new(Fiddle::Handle::DEFAULT['signal'], [int, size], size, need_gvl: true)

  # A handler of `trap` would run later, and in the main thread.
  handler = Fiddle::Closure.new(void, [int])
  handler.define_singleton_method(:call) do |_signal|
    text = caller_locations.map { |frame| "#{frame.absolute_path}:#{frame.lineno}\n".b }.join
    write.call(report_stack, text, text.bytesize)
  end
  signal.call(stack_signal, handler.to_i)
  at_exit { signal.call(stack_signal, sig_ign) }

  # Only Ruby's own threads can run the handler, not those of a C library.
  register = proc { write.call(ask_this_thread, '', 0) }
  register.call
  TracePoint.new(:thread_begin, &register).enable
rescue LoadError, StandardError
  # This Ruby has no Fiddle, or too old a one, and its statements get no lines.
end
