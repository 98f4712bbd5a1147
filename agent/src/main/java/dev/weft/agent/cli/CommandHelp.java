package dev.weft.agent.cli;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import picocli.CommandLine.Help;
import picocli.CommandLine.Help.Ansi;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** Lists the options that every command takes only in the help of {@code weft} itself. */
final class CommandHelp extends Help {
    CommandHelp(CommandSpec command, ColorScheme colors) {
        super(command, colors);
    }

    @Override
    protected Ansi.Text createDetailedSynopsisOptionsText(
            Collection<ArgSpec> done, List<OptionSpec> options, Comparator<OptionSpec> order, boolean isClustered) {
        return super.createDetailedSynopsisOptionsText(done, own(options), order, isClustered);
    }

    @Override
    public String optionListExcludingGroups(
            List<OptionSpec> options, Layout layout, Comparator<OptionSpec> order, IParamLabelRenderer labels) {
        return super.optionListExcludingGroups(own(options), layout, order, labels);
    }

    private List<OptionSpec> own(List<OptionSpec> options) {
        return options.stream()
                .filter(option ->
                        commandSpec().parent() == null || !Subcommands.LOCATION_OPTIONS.contains(option.longestName()))
                .toList();
    }
}
