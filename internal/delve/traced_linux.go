package delve

func traced() bool { return tracedProcess("self") }
