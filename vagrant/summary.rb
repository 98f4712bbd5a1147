# What `vagrant up` ends with: the members as one machine sees them, and who reaches whom by name. It fails unless the machines
# that run all reach each other, and see each other as alive.
require "json"

class Summary
  PATIENCE_SECONDS = 180 # from when the agents run: the tunnels through the routers have to be found first

  def initialize(environment, machine, names)
    @ui = machine.ui
    @machines = names.to_h { |name| [name, environment.machine(name.to_sym, machine.provider_name)] }
  end

  def print
    running = @machines.select { |_, machine| machine.state.id == :running && installed?(machine) }
    return if running.size < 2

    running.each_value { |machine| await_agent(machine) }
    over = now + PATIENCE_SECONDS
    matrix = faults = nil
    loop do
      matrix = pings_of(running)
      faults = unanswered(matrix) + running.flat_map { |name, machine| not_alive(name, machine, running.keys) }
      break if faults.empty? || now > over

      sleep 2
    end
    @ui.info(run(running.values.first, "weft members"))
    @ui.info(table(matrix))
    return if faults.empty?

    abort "The mesh is not whole after #{PATIENCE_SECONDS} s: #{faults.join("; ")}. " \
          "In a machine, 'sudo weft doctor' and 'sudo journalctl -u weft@weft' say why."
  end

  private

  def now = Process.clock_gettime(Process::CLOCK_MONOTONIC)

  # A machine answers SSH long before its agent has started. The unit's own time limit ends the job.
  def await_agent(machine)
    run(machine, "while systemctl list-jobs --no-legend weft@weft.service | grep -q weft@; do sleep 3; done")
  end

  def unanswered(matrix)
    matrix.flat_map { |name, row| row.reject { |_, time| time }.keys.map { |peer| "#{name} gets no answer from #{peer}" } }
  end

  def not_alive(name, machine, names)
    statuses = JSON.parse(run(machine, "weft members --json")).fetch("members", []).to_h { |member| member.values_at("name", "status") }
    names.reject { |peer| statuses[peer] == "alive" }.map { |peer| "#{name} sees #{peer} as #{statuses.fetch(peer, "no member")}" }
  rescue JSON::ParserError
    ["the agent of #{name} does not answer"]
  end

  def pings_of(running)
    running.to_h { |name, machine| [name, pings(machine, running.keys - [name])] }
  end

  def installed?(machine)
    machine.communicate.test("test -e /var/lib/weft/weft/network.json", sudo: true)
  end

  def run(machine, command)
    output = +""
    machine.communicate.sudo(command, error_check: false) { |type, data| output << data if type == :stdout }
    output
  end

  # Each peer's name with the round trip in ms, or nil where nothing came back.
  def pings(machine, peers)
    command = peers.map { |peer| "echo #{peer} $(ping -n -q -c 2 -i 0.2 -W 2 #{peer}.weft 2>/dev/null | sed -n 's,^rtt.*= ,,p')" }
    answers = run(machine, command.join("; ")).lines.map(&:split).to_h { |peer, times| [peer, times&.split("/")&.at(1)] }
    peers.to_h { |peer| [peer, answers[peer]] }
  end

  def table(matrix)
    rows = [["from \\ to", *matrix.keys]]
    matrix.each do |name, row|
      rows << [name, *matrix.keys.map { |peer| peer == name ? "-" : row[peer] ? "#{row[peer]} ms" : "no answer" }]
    end
    rows.map { |row| row.map { |cell| cell.ljust(12) }.join.rstrip }.join("\n")
  end
end
