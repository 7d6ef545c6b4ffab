# The first process of a workload. It takes orders from standard input, and reports to scheduler.go.
# Its arguments are the service's own command. Variables that are set before a command starts have a prefix, so that
# they replace none of the service.

chmod +x "$ANTITHESIS_STOP_FAULTS"

# A command gets a process group of its own, and the signals that a shell ignores in the background, if env can do that.
distsim_start="env --default-signal=INT,QUIT setsid"
$distsim_start true 2>/dev/null || distsim_start=setsid

report() {
	echo "{\"distsim_shell\":\"$*\"}" >/dev/antithesis
}

# run ID COMMAND... waits for the command only, although a process that it leaves behind may keep its output open.
run() {
	distsim_job=$1
	shift
	distsim_output=/dev/shm/distsim-output-$distsim_job
	report begin "$distsim_job"
	status=$({ { SIM_NODE=$SIM_NODE.$distsim_job $distsim_start "$@" 2>&1 3>&- 4>&-; echo $? >&3; } | tee "$distsim_output" >&4 3>&- & } 3>&1)
	words=
	if [ "$status" != 0 ]; then
		sleep 0.001 # for tee to finish
		words=$(tail -c 4096 "$distsim_output" | od -An -v -tx1 | tr -d ' \n')
	fi
	report end "$distsim_job" "$status" "$words"
}

exec 4>&1
while read -r distsim_order distsim_job distsim_file; do
	case $distsim_order in
	own) run "$distsim_job" "$@" </dev/null & ;;
	run) run "$distsim_job" "$distsim_file" </dev/null & ;;
	calm) echo >/dev/shm/distsim-calm ;;
	faults) : >/dev/shm/distsim-calm ;;
	esac
done
