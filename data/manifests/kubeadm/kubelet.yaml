# The pod limit that the plan assumes. kubeadm gives it to every node that joins.
apiVersion: kubelet.config.k8s.io/v1beta1
kind: KubeletConfiguration
maxPods: ((maxPods))
