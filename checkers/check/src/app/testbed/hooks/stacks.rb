# On SIGURG, writes the stack of each thread for Locklab.
Signal.trap('URG') do
  stacks = ([Thread.current] | Thread.list).map do |thread|
    frames = (thread.backtrace_locations || []).reject { |frame| frame.path == __FILE__ }
    # A method in C has the line of its caller.
    frames = frames.chunk { |frame| [frame.path, frame.lineno] }.map { |_, same| same.last }
    frames.map { |frame| "#{frame.absolute_path || frame.path}\t#{frame.lineno}\t#{frame.label}\n".b }.join
  end
  path = "#{__dir__}/stacks/#{Process.pid}"
  File.binwrite("#{path}.part", stacks.join("\n"))
  File.rename("#{path}.part", path)
rescue StandardError
  # It would be raised in the application's code.
end
