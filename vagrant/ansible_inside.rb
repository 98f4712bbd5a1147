# A provisioner for a host without Ansible: the first machine runs the playbook, and reaches the others over the lab's cable.
# Vagrant's own ansible_local leaves keys and inventory to a shared folder, which not every box and provider has.
require "json"
require "rubygems/package"
require "shellwords"
require "tempfile"

module AnsibleInside
  class Config < Vagrant.plugin("2", :config)
    attr_accessor :addresses # each machine's name with its address on the cable
    attr_accessor :folder # that of the playbook
    attr_accessor :packages # each variable of the role that names a package, with its file on the host
    attr_accessor :variables # the role's other variables
  end

  class Provisioner < Vagrant.plugin("2", :provisioner)
    # Not the whole folder, where somebody's real inventory and recovery phrase may lie.
    PLAYBOOK_FILES = "{weft.yml,ansible.cfg,{roles,plugins}/**/*}".freeze
    WORK = "/var/tmp/weft-lab".freeze

    def provision
      controller, *others = config.addresses.keys.map { |name| machine.env.machine(name.to_sym, machine.provider_name) }
      off = [controller, *others].reject { |each| each.state.id == :running }.map(&:name)
      abort "Ansible needs all machines: vagrant up #{off.join(" ")}" unless off.empty?

      machine.ui.info("Running Ansible inside #{controller.name}")
      show(controller, "command -v ansible-playbook >/dev/null || { sudo apt-get -q update && " \
                       "sudo DEBIAN_FRONTEND=noninteractive apt-get -q -y --no-install-recommends install ansible-core; }")
      upload(controller, files(controller, others).merge("known_hosts" => introduce(controller, others)))
      show(controller, "cd #{WORK} && LC_ALL=C.UTF-8 PYTHONUNBUFFERED=1 ansible-playbook -i hosts.json weft.yml </dev/null")
    end

    private

    def show(where, command)
      where.communicate.execute(command) { |_, data| machine.ui.info(data, new_line: false, prefix: false) }
    end

    def ask(where, command)
      output = +""
      where.communicate.execute(command) { |type, data| output << data if type == :stdout }
      output.strip
    end

    # Lets the controller log in to the others, and returns their host keys. No private key leaves a machine.
    def introduce(controller, others)
      key = ask(controller, "cd ~/.ssh && { [ -f id_ed25519 ] || ssh-keygen -q -t ed25519 -N '' -f id_ed25519; } && cat id_ed25519.pub")
      others.map do |other|
        host_key = ask(other, "cd ~/.ssh && { grep -qxF #{key.shellescape} authorized_keys || echo #{key.shellescape} >>authorized_keys; } && " \
                              "cat /etc/ssh/ssh_host_ed25519_key.pub")
        "#{config.addresses[other.name.to_s]} #{host_key}\n"
      end.join
    end

    # Each path inside the machine, with its content.
    def files(controller, others)
      playbook = Dir.glob(PLAYBOOK_FILES, base: config.folder).to_h { |path| [path, File.join(config.folder, path)] }
      packages = config.packages.values.to_h { |file| [File.basename(file), file] }
      playbook.select { |_, file| File.file?(file) }.merge(packages).transform_values { |file| File.binread(file) }
              .merge("hosts.json" => JSON.pretty_generate(inventory(controller, others)))
    end

    def inventory(controller, others)
      hosts = others.to_h { |other| [other.name, { ansible_host: config.addresses[other.name.to_s] }] }
      packages = config.packages.transform_values { |file| "#{WORK}/#{File.basename(file)}" }
      connection = { ansible_ssh_common_args: "-o UserKnownHostsFile=#{WORK}/known_hosts", ansible_pipelining: true }
      { weft: { hosts: { controller.name => { ansible_connection: "local" } }.merge(hosts),
                vars: config.variables.merge(packages, connection) } }
    end

    # As one archive: each upload starts several programs, which is slow on an emulated processor.
    def upload(controller, files)
      Tempfile.create("weft-lab", binmode: true) do |archive|
        Gem::Package::TarWriter.new(archive) do |tar|
          files.each { |path, content| tar.add_file_simple(path, 0o644, content.bytesize) { |entry| entry.write(content) } }
        end
        archive.close
        controller.communicate.upload(archive.path, "#{WORK}.tar")
      end
      show(controller, "rm -rf #{WORK} && mkdir -m 755 #{WORK} && tar -xmf #{WORK}.tar -C #{WORK} && rm #{WORK}.tar")
    end
  end

  class Plugin < Vagrant.plugin("2")
    name "ansible_inside"
    config(:ansible_inside, :provisioner) { Config }
    provisioner(:ansible_inside) { Provisioner }
  end
end
