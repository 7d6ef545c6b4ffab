# Delve runs this when it has attached to a guest that is about to take a step. guest.go defines:
#   OWN       a pattern for the program's own functions
#   EFFECT    the number of the step's effect at which to stop; 0 for none
#   AT_START  whether to stop before that, as soon as the program's own code runs

SCOPE = {"GoroutineID": -1}

def own_frame(own, goroutine):
    """Returns the depth and the address of a goroutine's innermost own frame, or None."""
    for depth, frame in enumerate(stacktrace(goroutine, 100).Locations):
        if frame.Location.Function != None and frame.Location.Function.Name_ in own:
            return depth, frame.Location.PC
    return None

def addresses(location):
    return [pc for found in find_location(SCOPE, location).Locations for pc in found.PCs]

def main():
    own = {name: True for name in functions(OWN).Funcs}
    stops = []
    if EFFECT > 0:
        stops.append({"Addrs": addresses("/^0distsim.wire.Append$/"), "HitCond": "== %d" % EFFECT})
    if AT_START:  # own code is either called, or a goroutine returns to it
        waiting = [own_frame(own, g.ID) for g in goroutines().Goroutines]
        places = addresses("/%s/" % OWN.replace("/", ".")) + [frame[1] for frame in waiting if frame]
        stops.append({"Addrs": {pc: True for pc in places}.keys()})
    ids = [create_breakpoint(stop).Breakpoint.ID for stop in stops]
    goroutine = raw_command("continue").State.CurrentThread.GoroutineID
    for id in ids:
        clear_breakpoint(id)

    frame = own_frame(own, goroutine)
    if frame:
        show(goroutine, frame)
        return
    print("Only libraries run for this event. 'goroutines' lists where the program waits.")
    for g in reversed(list(goroutines().Goroutines)):
        frame = own_frame(own, g.ID)
        if frame:
            dlv_command("goroutine %d" % g.ID)
            show(g.ID, frame)
            return

def show(goroutine, frame):
    depth, pc = frame
    dlv_command("frame %d" % depth)
    if depth > 0:
        create_breakpoint({"Name": "returned", "Addrs": [pc], "Cond": "runtime.curg.goid == %d" % goroutine, "HitCond": "== 1"})
        print("The call on this line is under way. 'continue' stops if it returns.")
